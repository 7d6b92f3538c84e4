package io.qonnect.client.view;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Passes records to a view that needs the present state but no history of moves. Of the decision log, only the newest
 * decision of each application is decoded whole, so a long log costs little more than a short one. Not thread safe.
 */
public final class LatestDecisionFilter implements Consumer<TopicRecord> {
    /** The fields that decide whether a record of the decision log takes effect. Leaders write these fields first. */
    private static final Set<String> HEADER =
            Set.of("kind", "epoch", "seq", "term", "systemId", "at", "lead", "application");

    private static final Set<String> CHANGES = Set.of(Decision.Kind.Change.name(), Decision.Kind.Refresh.name());

    private final FederationView view;
    private final List<BufferedRecord> log = new ArrayList<>();
    private final Map<AppKey, BufferedRecord> newest = new HashMap<>();
    private DecisionLogReducer reducer = new DecisionLogReducer();
    private boolean finished;

    /** A record of the log. The body is dropped when a later decision supersedes the record. */
    private static final class BufferedRecord {
        final long offset;
        final @Nullable Decision header;

        @Nullable
        TopicRecord whole;

        BufferedRecord(TopicRecord whole, @Nullable Decision header) {
            this.offset = whole.offset();
            this.header = header;
            this.whole = whole;
        }
    }

    public LatestDecisionFilter(FederationView view) {
        this.view = view;
    }

    @Override
    public void accept(TopicRecord record) {
        byte[] value = record.value();
        if (finished || !record.topic().equals(Topics.DECISIONS)) {
            view.accept(record);
            return;
        }
        Optional<Decision> header = value == null ? Optional.empty() : headerOfChange(value);
        BufferedRecord buffered = new BufferedRecord(record, header.orElse(null));
        log.add(buffered);
        header.or(() -> Optional.ofNullable(value).flatMap(json -> Json.tryRead(json, Decision.class)))
                .filter(decision -> reducer.accept(record.offset(), decision) == DecisionLogReducer.Verdict.Effective)
                .map(Decision::application)
                .map(application -> newest.put(application, buffered))
                .filter(superseded -> superseded.header != null)
                .ifPresent(superseded -> superseded.whole = null);
    }

    /** Handles a topic whose records were deleted before they were read, as {@link FederationView#onRecordsLost}. */
    public void onRecordsLost(String topic) {
        view.onRecordsLost(topic);
        if (topic.equals(Topics.DECISIONS)) {
            log.clear();
            newest.clear();
            reducer = new DecisionLogReducer();
        }
    }

    /** Passes the buffered decision log to the view. Records that arrive afterwards are passed on at once. */
    public void finish() {
        finished = true;
        for (BufferedRecord buffered : log) {
            if (buffered.whole != null) {
                view.accept(buffered.whole);
            } else if (buffered.header != null) {
                view.acceptSuperseded(buffered.offset, buffered.header);
            }
        }
        log.clear();
        newest.clear();
    }

    /**
     * Parses only the leading fields of a record, and returns them as a decision without component copies. Returns
     * empty unless the record is a Change or Refresh decision that begins with valid {@link #HEADER} fields.
     */
    private static Optional<Decision> headerOfChange(byte[] json) {
        Map<String, String> fields = Json.leadingFields(json, HEADER.size());
        if (!fields.keySet().equals(HEADER) || !CHANGES.contains(fields.get("kind"))) {
            return Optional.empty();
        }
        try {
            return Optional.of(decision(name -> Objects.requireNonNull(fields.get(name))));
        } catch (IllegalArgumentException | DateTimeException decodedWholeInstead) {
            return Optional.empty();
        }
    }

    private static Decision decision(UnaryOperator<String> field) {
        Stamp stamp = new Stamp(Long.parseLong(field.apply("epoch")), Long.parseLong(field.apply("seq")));
        return Decision.change(
                        stamp,
                        field.apply("term"),
                        field.apply("systemId"),
                        Instant.parse(field.apply("at")),
                        field.apply("lead"))
                .application(AppKey.parse(field.apply("application")), 0)
                .build();
    }
}
