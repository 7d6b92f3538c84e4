package io.qonnect.gateway.access;

import java.util.Set;

/**
 * A set of namespaces.
 *
 * @param all whether every namespace belongs to the set, also those that do not exist yet
 * @param names the members if not all
 */
public record Namespaces(boolean all, Set<String> names) {
    public static final Namespaces ALL = new Namespaces(true, Set.of());
    public static final Namespaces NONE = new Namespaces(false, Set.of());

    public Namespaces {
        names = all ? Set.of() : Set.copyOf(names);
    }

    public static Namespaces of(Set<String> names) {
        return new Namespaces(false, names);
    }

    public boolean contains(String namespace) {
        return all || names.contains(namespace);
    }
}
