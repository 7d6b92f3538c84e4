package io.qonnect.client.store;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.reading.Reading;
import org.jspecify.annotations.Nullable;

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

    /** Whether the reader may view every namespace, and so what may name any application, such as the events of the federation itself. */
    default boolean showsAll() {
        return equals(ALL);
    }

    /** Whether the reader may see an event. One without an application may name any in its message. */
    default boolean showsEvent(Event event) {
        String application = event.application();
        return application == null ? showsAll() : showsNamespace(application.split("/", 2)[0]);
    }

    /** Whether the reader may see a reading. A malformed one may quote any name in its refusal. */
    default boolean showsReading(@Nullable Reading reading) {
        if (reading == null) {
            return showsAll();
        }
        ComponentKey component = reading.subject().component();
        return component == null || shows(component.application());
    }

    /** Returns the namespaces that both visibilities show. */
    default Visibility and(Visibility other) {
        return other.showsAll()
                ? this
                : showsAll() ? other : namespace -> showsNamespace(namespace) && other.showsNamespace(namespace);
    }
}
