package io.qonnect.client.view;

import io.qonnect.kb.name.AppKey;

/** The namespaces that the reader of a status may view. What a status says of any other namespace is left out. */
@FunctionalInterface
public interface Visibility {
    /** The visibility of a reader who has all topics, such as the command line. */
    Visibility ALL = namespace -> true;

    boolean showsNamespace(String namespace);

    /** Returns the visibility of a reader who may view one namespace, such as whoever reads a resource in a hub. */
    static Visibility only(String namespace) {
        return namespace::equals;
    }

    default boolean shows(AppKey application) {
        return showsNamespace(application.namespace());
    }
}
