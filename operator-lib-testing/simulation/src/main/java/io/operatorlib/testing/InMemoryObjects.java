package io.operatorlib.testing;

import com.google.common.collect.Maps;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An external system in memory, for one kind. All owners share one set of names, and each object is tagged with its owner. Give it to a
 * simulated operator with {@link SimulatedKind}.
 *
 * <p>If your system marks owners with prefixes, chooses IDs, or has objects that depend on each other, write an in-memory {@link ExternalClient}
 * of your own instead.
 */
public final class InMemoryObjects<D> implements ExternalClient<D> {
    private final Map<String, D> values = new TreeMap<>();
    private final Map<String, String> owners = new HashMap<>();
    private final Map<String, String> passwords = new HashMap<>();

    /** The objects of all owners, by their names. Change or remove an entry to act behind the operator's back. */
    public Map<String, D> objects() {
        return values;
    }

    /** The password of an object; empty if none was set since its creation. */
    public Optional<String> password(String name) {
        return Optional.ofNullable(passwords.get(name)).filter(_ -> values.containsKey(name));
    }

    @Override
    public Map<String, D> list(ExternalCall call) {
        return new TreeMap<>(Maps.filterKeys(values, name -> call.owner().equals(owners.get(name))));
    }

    @Override
    public void create(ExternalCall call, String name, D wanted) {
        if (values.putIfAbsent(name, wanted) != null) {
            throw new ActionRejectedException("AlreadyExists", "the name " + name + " is taken");
        }
        owners.put(name, call.owner());
        passwords.remove(name);
    }

    @Override
    public void update(ExternalCall call, String name, D wanted) {
        values.put(requireExisting(name), wanted);
    }

    @Override
    public void delete(ExternalCall call, String name) {
        values.remove(name);
        owners.remove(name);
    }

    @Override
    public void setPassword(ExternalCall call, String name) {
        passwords.put(requireExisting(name), call.password());
    }

    private String requireExisting(String name) {
        if (!values.containsKey(name)) {
            throw new ActionRejectedException("NotFound", name + " does not exist");
        }
        return name;
    }
}
