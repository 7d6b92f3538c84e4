package io.qonnect.testbed.history;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A history, parsed and indexed once for all checks. */
final class IndexedHistory implements CopyTransitionChecker.ApplicationVersionLookup {
    /** Identifies a {@link Copy} by its cluster and component. */
    record CopyKey(String cluster, ComponentKey component) {
        @Override
        public String toString() {
            return component + " in " + cluster;
        }
    }

    /**
     * One version of a {@link Copy}, identified by its {@link Stamp}, and the decision that introduced that version.
     */
    record CopyVersion(Copy copy, EffectiveDecisionLog.Entry first) {}

    private final History history;
    private final Map<String, List<RecordedKafkaRecord>> topics = new TreeMap<>();
    private final EffectiveDecisionLog log;
    private final Map<CopyKey, Map<Stamp, CopyVersion>> copies = new HashMap<>();
    private final Map<AppKey, TreeMap<Long, Wish>> wishes = new HashMap<>();

    IndexedHistory(History history) {
        this.history = history;
        history.records()
                .forEach(r -> topics.computeIfAbsent(r.topic(), t -> new ArrayList<>())
                        .add(r));
        this.log = EffectiveDecisionLog.of(records(Topics.DECISIONS));
        log.effective().forEach(this::index);
        for (RecordedKafkaRecord record : records(Topics.APPLICATIONS)) {
            read(record, Wish.class)
                    .ifPresent(w -> wishes.computeIfAbsent(w.application(), a -> new TreeMap<>())
                            .put(w.generation(), w));
        }
    }

    private void index(EffectiveDecisionLog.Entry entry) {
        AppKey application = entry.decision().application();
        if (application != null) {
            for (Copy copy : entry.decision().copies()) {
                copies.computeIfAbsent(
                                new CopyKey(copy.cluster(), application.component(copy.component())),
                                p -> new TreeMap<>())
                        .putIfAbsent(copy.stamp(), new CopyVersion(copy, entry));
            }
        }
    }

    History history() {
        return history;
    }

    EffectiveDecisionLog log() {
        return log;
    }

    /**
     * Returns the records of a topic, in order within each partition; empty when the history does not have the topic.
     */
    List<RecordedKafkaRecord> records(String topic) {
        return topics.getOrDefault(topic, List.of());
    }

    boolean has(String topic) {
        return topics.containsKey(topic);
    }

    List<String> topics() {
        return List.copyOf(topics.keySet());
    }

    static <T> Optional<T> read(RecordedKafkaRecord record, Class<T> type) {
        return Optional.ofNullable(record.value()).flatMap(v -> Json.tryRead(v.getBytes(StandardCharsets.UTF_8), type));
    }

    /**
     * Looks up the version of a {@link Copy} that a command or Kubernetes object refers to by its {@link Stamp}.
     * Returns null if no decision that took effect contains that version.
     */
    @Nullable
    CopyVersion copy(CopyKey place, Stamp stamp) {
        return copies.getOrDefault(place, Map.of()).get(stamp);
    }

    /** Returns the accepted versions of an application, keyed by their offset in the {@code specs} topic. */
    Map<Long, Wish> wishes(@Nullable AppKey application) {
        return application == null ? Map.of() : wishes.getOrDefault(application, new TreeMap<>());
    }

    /**
     * Whether the component is part of the application version that the decision is about. Returns false for a deleted
     * application. Otherwise, if that version was not recorded, assumes that it has the component.
     */
    @Override
    public boolean wants(Decision decision, String component) {
        Wish wish = wishes(decision.application()).get(decision.generation());
        boolean named = wish == null
                || wish.wanted().map(s -> s.component(component).isPresent()).orElse(false);
        return !decision.deleted() && named;
    }

    @Override
    public boolean isExclusive(Decision decision) {
        Wish wish = wishes(decision.application()).get(decision.generation());
        return wish != null && wish.wanted().map(ApplicationSpec::isExclusive).orElse(false);
    }

    /** Returns the last accepted version of each application. */
    Map<AppKey, Wish> lastWishes() {
        Map<AppKey, Wish> last = new TreeMap<>();
        wishes.forEach(
                (application, all) -> last.put(application, all.lastEntry().getValue()));
        return last;
    }
}
