package io.qonnect.streams.hurt;

import io.qonnect.streams.core.StreamEffect;
import java.util.List;
import java.util.function.Supplier;

/**
 * An invalid record, with the core that reads it.
 *
 * @param number number of the record's category of bad input
 * @param what human-readable description
 * @param where topic of the record
 * @param code code of the dead letter; {@code taken} = there is no dead letter
 * @param read passes the record to a core; may be called repeatedly
 */
record BadRecord(int number, String what, String where, String code, Supplier<List<StreamEffect>> read) {
    /** Returns the code of the dead letter among the effects; {@code taken} if there is none. */
    static String code(List<StreamEffect> effects) {
        return effects.stream()
                .filter(StreamEffect.WriteDeadLetter.class::isInstance)
                .map(e -> ((StreamEffect.WriteDeadLetter) e).letter().code())
                .findFirst()
                .orElse("taken");
    }

    @Override
    public String toString() {
        return number + " " + what;
    }
}
