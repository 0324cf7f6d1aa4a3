package io.operatorlib;

import io.kubernetes.client.openapi.models.V1Secret;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Secret with random values, which {@link Plan#generate} creates once. An immutable value: each method returns a new one.
 *
 * <pre>{@code
 * var admin = new V1Secret().metadata(seen.childMeta("admin")).putStringDataItem("username", "admin");
 * return plan.generate(GeneratedSecret.of(admin).password("password"));
 * }</pre>
 *
 * <p>The values come from {@code SecureRandom}, and in a simulation from its seed. They are drawn when the Secret is
 * written, so no plan and no log contains them.
 */
public final class GeneratedSecret {
    /** Needs no quoting in a URL, a shell or a configuration file. */
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    /** 190 bits. */
    private static final int USUAL_LENGTH = 32;

    /** Less can be guessed. */
    private static final int SHORTEST = 8;

    /** More than any key needs, and far below the limit of a Secret. */
    private static final int LONGEST = 4096;

    private static final Pattern KEY = Pattern.compile("[-._a-zA-Z0-9]{1,253}");

    private enum Option {
        RETAINED,

        RENEWABLE
    }

    private record Value(boolean text, int length) {}

    private final V1Secret template;
    private final Map<String, Value> values;
    private final Set<Option> options;
    private final @Nullable String rotation;

    private GeneratedSecret(
            V1Secret template, Map<String, Value> values, Set<Option> options, @Nullable String rotation) {
        this.rotation = rotation;
        this.template = template;
        this.values = values;
        this.options = options;
    }

    /**
     * Begins with the metadata, the type and the fixed values of the Secret. Labels, annotations and fixed values follow the template,
     * as with an apply, which needs the permission to patch Secrets. The random values stay.
     *
     * @throws IllegalArgumentException if the Secret has no name, or was read from the API
     */
    public static GeneratedSecret of(V1Secret template) {
        return new GeneratedSecret(Plan.built(template), Map.of(), Set.of(), null);
    }

    /** Adds a key with 32 random letters and digits. */
    public GeneratedSecret password(String key) {
        return password(key, USUAL_LENGTH);
    }

    /** Adds a key with 8 to 4,096 random letters and digits. */
    public GeneratedSecret password(String key, int length) {
        return with(key, new Value(true, length));
    }

    /** Adds a key with 8 to 4,096 random bytes, for example an encryption key. */
    public GeneratedSecret bytes(String key, int length) {
        return with(key, new Value(false, length));
    }

    /**
     * Keeps the Secret when its resource is deleted, as Kubernetes keeps the claims of a StatefulSet. It has no owner reference
     * to the resource, and a later resource that generates it gets the same values.
     */
    public GeneratedSecret retained() {
        return with(Option.RETAINED);
    }

    /**
     * Draws new values if a user deletes them, instead of failing with {@code SecretLost}. Use it for values on which no stored
     * data depends, or which the operator can set again in the application.
     */
    public GeneratedSecret renewable() {
        return with(Option.RENEWABLE);
    }

    /**
     * Draws new values each time that this string changes. Call it in every plan, with an empty string while no rotation is requested.
     *
     * <pre>{@code
     * secret.rotatedPer(seen.meta().annotations().getOrDefault("example.com/rotate", ""))
     * }</pre>
     *
     * <p>One patch writes the new values and records the string, so a crash causes no second rotation. Later steps see the new values.
     * An empty string never rotates.
     *
     * <p>Two requests leave the values as they are, and fail with {@code SecretProtected} as an {@linkplain Plan#independently independent part}
     * would. One is a request for a Secret that a user has supplied. The other is the first string that an existing Secret gets from a resource,
     * because it may come from a new release of your operator and not from a user. The next string then rotates.
     *
     * @throws IllegalStateException if the Secret is immutable
     */
    public GeneratedSecret rotatedPer(String request) {
        if (Boolean.TRUE.equals(template.getImmutable())) {
            throw new IllegalStateException(
                    this + " is immutable, so it cannot get new values: put the request into its name");
        }
        return new GeneratedSecret(template, values, options, Objects.requireNonNull(request));
    }

    /**
     * The argument of {@link #rotatedPer}; empty if that was not called.
     *
     * @hidden
     */
    public Optional<String> rotationRequest() {
        return Optional.ofNullable(rotation);
    }

    /** Tells whether the Secret is {@link #renewable}. */
    public boolean isRenewable() {
        return options.contains(Option.RENEWABLE);
    }

    /** Tells whether the Secret is {@link #retained}. */
    public boolean isRetained() {
        return options.contains(Option.RETAINED);
    }

    private GeneratedSecret with(Option option) {
        var more = EnumSet.of(option);
        more.addAll(options);
        return new GeneratedSecret(template, values, more, rotation);
    }

    private GeneratedSecret with(String key, Value value) {
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException(
                    "\"" + key + "\" cannot be a key of a Secret: use letters, digits, '-', '_' and '.'");
        }
        if (value.length() < SHORTEST || value.length() > LONGEST) {
            throw new IllegalArgumentException(
                    "the length of " + key + " must be " + SHORTEST + " to " + LONGEST + ", not " + value.length());
        }
        if (Stream.<@Nullable Map<String, ?>>of(values, template.getData(), template.getStringData())
                .anyMatch(present -> present != null && present.containsKey(key))) {
            throw new IllegalArgumentException(this + " has the key " + key + " already: name each key once");
        }
        var more = new TreeMap<>(values);
        more.put(key, value);
        return new GeneratedSecret(template, more, options, rotation);
    }

    /** The Secret without its random values. */
    public V1Secret template() {
        return template;
    }

    /** The keys of the random values, in alphabetical order. */
    public List<String> keys() {
        return List.copyOf(values.keySet());
    }

    /** Draws a value for one of the {@link #keys}. The library calls this; a unit test can build an observed Secret with it. */
    public byte[] draw(String key, RandomGenerator random) {
        Value value = Objects.requireNonNull(values.get(key), () -> this + " does not generate " + key);
        var drawn = new byte[value.length()];
        for (int i = 0; i < drawn.length; i++) {
            drawn[i] = (byte) (value.text() ? ALPHABET.charAt(random.nextInt(ALPHABET.length())) : random.nextInt());
        }
        return drawn;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof GeneratedSecret that
                && template.equals(that.template)
                && values.equals(that.values)
                && options.equals(that.options)
                && Objects.equals(rotation, that.rotation);
    }

    @Override
    public int hashCode() {
        return Objects.hash(template.getMetadata(), values);
    }

    @Override
    public String toString() {
        return "Secret " + Objects.requireNonNull(template.getMetadata()).getName();
    }
}
