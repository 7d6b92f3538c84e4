package io.qonnect.agent.observe;

import java.util.Comparator;

/**
 * Owner of an object according to its namespace and labels.
 *
 * @param namespace namespace of the object
 * @param application value of the application label; empty = none
 * @param component value of the component label; empty = none
 */
public record ObjectOwner(String namespace, String application, String component) implements Comparable<ObjectOwner> {

    private static final Comparator<ObjectOwner> ORDER = Comparator.comparing(ObjectOwner::namespace)
            .thenComparing(ObjectOwner::application)
            .thenComparing(ObjectOwner::component);

    /**
     * Returns the owner of the pods that an operator creates for an object. Their labels have the object's name but no
     * application label.
     */
    public static ObjectOwner ofOperated(String namespace, String object) {
        return new ObjectOwner(namespace, "", object);
    }

    /** Returns whether no owner is known. */
    public boolean isNobody() {
        return application.isEmpty() && component.isEmpty();
    }

    /** Returns the owner as text for messages. */
    public String text() {
        return namespace + "/" + application + "/" + component;
    }

    @Override
    public int compareTo(ObjectOwner other) {
        return ORDER.compare(this, other);
    }
}
