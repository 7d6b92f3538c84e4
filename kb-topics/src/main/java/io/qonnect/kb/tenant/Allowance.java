package io.qonnect.kb.tenant;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The lists under a tenant's {@code spec.allow}, with which an operator extends what every tenant may use. */
public enum Allowance {
    PriorityClasses("priorityClasses"),
    RuntimeClasses("runtimeClasses"),
    Tolerations("tolerations"),
    StorageClasses("storageClasses"),
    Volumes("volumes"),
    Annotations("annotations"),
    Namespaces("namespaces"),
    Destinations("destinations"),
    Fields("fields");

    private final String field;

    Allowance(String field) {
        this.field = field;
    }

    /** Returns the name of the list in a document, in a record and in {@code --allow}. */
    public String field() {
        return field;
    }

    public static List<String> fields() {
        return Stream.of(values()).map(Allowance::field).toList();
    }

    /** Whether one of the patterns matches a name. A pattern that ends with {@code *} matches by its prefix. */
    public static boolean matches(Collection<String> patterns, String name) {
        return patterns.stream()
                .anyMatch(pattern -> pattern.endsWith("*")
                        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                        : name.equals(pattern));
    }
}
