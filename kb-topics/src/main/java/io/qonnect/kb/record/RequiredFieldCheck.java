package io.qonnect.kb.record;

import java.lang.reflect.AnnotatedType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a decoded record has all required values. JSON may omit any field, and an unexpected null would fail far
 * from its cause. A record component may be null only if it is declared {@link Nullable}; compact constructors may
 * already have set a default.
 */
final class RequiredFieldCheck {
    private static final ClassValue<List<RecordField>> PARTS = new ClassValue<>() {
        @Override
        protected List<RecordField> computeValue(Class<?> type) {
            return parts(type);
        }
    };

    /** A record component of a reference type, whose value may therefore be missing. */
    private record RecordField(String name, Method accessor, boolean mayBeNull) {}

    private RequiredFieldCheck() {}

    /** Returns the path of the first missing value; empty if the record is complete. */
    static Optional<String> missing(@Nullable Object value) {
        if (value instanceof Record record) {
            return missingIn(record);
        }
        if (value instanceof Collection<?> items) {
            return missingInItems("", items);
        }
        return value instanceof Map<?, ?> map ? missingInItems("", map.values()) : Optional.empty();
    }

    private static Optional<String> missingIn(Record record) {
        for (RecordField part : PARTS.get(record.getClass())) {
            Object value = read(part, record);
            if (value == null) {
                if (!part.mayBeNull()) {
                    return Optional.of(part.name());
                }
                continue;
            }
            Optional<String> inside = missing(value);
            if (inside.isPresent()) {
                String path = inside.get();
                return Optional.of(part.name() + (path.startsWith("[") ? "" : ".") + path);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> missingInItems(String prefix, Collection<?> items) {
        int index = 0;
        for (Object item : items) {
            String at = prefix + "[" + index++ + "]";
            if (item == null) {
                return Optional.of(at);
            }
            Optional<String> inside = missing(item);
            if (inside.isPresent()) {
                return Optional.of(at + "." + inside.get());
            }
        }
        return Optional.empty();
    }

    private static @Nullable Object read(RecordField part, Record record) {
        try {
            return part.accessor().invoke(record);
        } catch (IllegalAccessException | InvocationTargetException bug) {
            throw new IllegalStateException(
                    "cannot read " + part.name() + " of a " + record.getClass().getSimpleName(), bug);
        }
    }

    private static List<RecordField> parts(Class<?> type) {
        List<RecordField> parts = new ArrayList<>();
        RecordComponent[] components = type.getRecordComponents();
        for (RecordComponent component : components == null ? new RecordComponent[0] : components) {
            if (!component.getType().isPrimitive()) {
                AnnotatedType declared = component.getAnnotatedType();
                Method accessor = component.getAccessor();
                accessor.setAccessible(true);
                parts.add(new RecordField(component.getName(), accessor, declared.isAnnotationPresent(Nullable.class)));
            }
        }
        return List.copyOf(parts);
    }
}
