package io.operatorlib.external;

import java.util.Map;

/**
 * The calls of an external system for one kind of objects. The library decides when to make each call, and retries one that throws.
 * Several threads use a client at once, for different resources.
 *
 * <p>The message of an exception appears in the condition {@code Reconciled}. Throw an {@link io.operatorlib.ActionRejectedException}
 * to choose the reason, and a {@link RetryAfterException} if the system asks for a pause.
 *
 * <p>If a name is taken, {@code create} must throw. So with a system that reports success in that case, as SQS does, look before you create.
 * If the owner key is a prefix of each name, and the system allows no character that could end it, as with S3, use the first 16 hexadecimal
 * digits of the key's SHA-256 as the prefix.
 */
public interface ExternalClient<D> {
    /**
     * Returns all objects of {@link ExternalCall#owner()} by their names, and no others: the library may change or delete each of
     * them. Include those that are still being created or deleted. If the answer may be incomplete, throw. If the objects
     * lie within another object that does not exist, as the queues of a virtual host, return an empty map.
     */
    Map<String, D> list(ExternalCall call) throws Exception;

    /**
     * Creates an object for {@link ExternalCall#owner()}. Store the owner in the same request, as a tag or as a prefix of the name;
     * otherwise a crash leaves an object that nobody finds. If the name is taken, throw, and leave the existing object alone, unless
     * the user has asked to take it over.
     */
    void create(ExternalCall call, String name, D wanted) throws Exception;

    /** Changes a listed object. Throw if the system cannot make that change. */
    void update(ExternalCall call, String name, D wanted) throws Exception;

    /** Deletes a listed object, which may be gone by now. The call is repeated for as long as listings show the object. */
    void delete(ExternalCall call, String name) throws Exception;

    /** Gives a listed object {@link ExternalCall#password()}. Only {@link io.operatorlib.Plan#applyWithPassword} needs this call. */
    default void setPassword(ExternalCall call, String name) throws Exception {
        throw new UnsupportedOperationException(
                "the plan has a password for " + name + ": implement ExternalClient.setPassword");
    }
}
