package io.qonnect.testbed.history;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.history.ReferenceLogReducer.RecordStatus;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The recorded {@code decisions} topic, with each record marked as effective or ignored by {@link ReferenceLogReducer}.
 * For example, a record is ignored if it was written by a leader that had already been replaced.
 */
final class EffectiveDecisionLog {
    /** A parsed record of the {@code decisions} topic; {@code standing} tells whether it took effect. */
    record Entry(RecordedKafkaRecord record, Decision decision, RecordStatus standing) {}

    private final List<Entry> entries = new ArrayList<>();
    private final Map<Stamp, Entry> effective = new LinkedHashMap<>();
    private final Map<AppKey, Decision> last = new HashMap<>();
    private int unreadable;

    private EffectiveDecisionLog() {}

    static EffectiveDecisionLog of(List<RecordedKafkaRecord> records) {
        EffectiveDecisionLog log = new EffectiveDecisionLog();
        ReferenceLogReducer reducer = new ReferenceLogReducer();
        for (RecordedKafkaRecord record : records) {
            Optional<Decision> read = Optional.ofNullable(record.value())
                    .flatMap(v -> Json.tryRead(v.getBytes(StandardCharsets.UTF_8), Decision.class))
                    .filter(d -> d.kind() != Decision.Kind.UNKNOWN);
            if (read.isEmpty()) {
                log.unreadable++;
                continue;
            }
            log.add(new Entry(record, read.get(), reducer.accept(read.get())));
        }
        return log;
    }

    private void add(Entry entry) {
        entries.add(entry);
        AppKey application = entry.decision().application();
        if (entry.standing() == RecordStatus.Effective) {
            effective.put(entry.decision().stamp(), entry);
            if (application != null) {
                last.put(application, entry.decision());
            }
        }
    }

    /** Returns all readable records in log order. */
    List<Entry> entries() {
        return Collections.unmodifiableList(entries);
    }

    int unreadable() {
        return unreadable;
    }

    /** Returns the record with the given epoch and sequence number, or null if no such record took effect. */
    @Nullable
    Entry effective(Stamp stamp) {
        return effective.get(stamp);
    }

    /** Returns the records that took effect, in log order. Duplicates and writes of fenced leaders are left out. */
    List<Entry> effective() {
        return List.copyOf(effective.values());
    }

    /** Returns, for each application, the newest decision that took effect. */
    Map<AppKey, Decision> last() {
        return Collections.unmodifiableMap(last);
    }

    static @Nullable Copy copy(@Nullable Decision decision, String component, String cluster) {
        return decision == null
                ? null
                : decision.copies().stream()
                        .filter(c ->
                                c.component().equals(component) && c.cluster().equals(cluster))
                        .findFirst()
                        .orElse(null);
    }
}
