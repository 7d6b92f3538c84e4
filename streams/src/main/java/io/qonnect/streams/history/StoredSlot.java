package io.qonnect.streams.history;

import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The key of a slot's {@link ComponentLocations} in the state store. */
record StoredSlot(AppKey application, Slot slot) {
    private static final String FIRST = "history/";

    /** Further slots have their own prefix, because earlier releases read all that follows {@link #FIRST} as a component. */
    private static final String FURTHER = "history-slot/";

    /** Reads a key; empty = the key is that of another value. */
    static Optional<StoredSlot> parse(String key) {
        if (key.startsWith(FIRST)) {
            return Optional.of(of(key.substring(FIRST.length()), null));
        }
        int end = key.lastIndexOf('/');
        return key.startsWith(FURTHER)
                ? Optional.of(of(key.substring(FURTHER.length(), end), key.substring(end + 1)))
                : Optional.empty();
    }

    private static StoredSlot of(String component, @Nullable String id) {
        ComponentKey key = ComponentKey.parse(component);
        return new StoredSlot(key.application(), new Slot(key.component(), id));
    }

    String key() {
        ComponentKey component = application.component(slot.component());
        return slot.isFirst() ? FIRST + component : FURTHER + component + "/" + slot.id();
    }
}
