package io.qonnect.client.store;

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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Speeds up the initial load of a {@link FederationView} by fully parsing only the newest decision of each application.
 * Records of the {@code decisions} topic are buffered until {@link #finish}. The view gets the current state, but not
 * the history of moves. Not thread safe.
 */
public final class LatestDecisionFilter implements Consumer<TopicRecord> {
    /** The fields that decide whether a record of the decision log takes effect. Leads write these fields first. */
    private static final Set<String> HEADER =
            Set.of("kind", "epoch", "seq", "term", "systemId", "at", "lead", "application");

    private static final Set<String> CHANGES = Stream.of(Decision.Kind.values())
            .filter(kind -> kind.isChange() || kind.isRefresh())
            .map(Decision.Kind::name)
            .collect(Collectors.toUnmodifiableSet());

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

    /**
     * Discards the buffered decisions if the {@code decisions} topic lost records before they were read, and passes the
     * loss on to {@link FederationView#onRecordsLost}.
     */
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
     * Parses only the {@link #HEADER} fields of a decision about an application, which is enough to tell whether a
     * later decision replaces it. Returns empty for other kinds of record, and if the JSON does not begin with valid
     * header fields. The caller then parses the whole record.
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
                .kind(Decision.Kind.valueOf(field.apply("kind")))
                .application(AppKey.parse(field.apply("application")))
                .generation(0)
                .build();
    }
}
