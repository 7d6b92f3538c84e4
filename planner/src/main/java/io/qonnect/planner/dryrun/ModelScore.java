package io.qonnect.planner.dryrun;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.Rescore;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.filter.LargestRequest;
import io.qonnect.qos.filter.ProfileChange;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Stands in for Score in a dry run: keeps the sheet of every application up to date with profiles and copies. */
final class ModelScore {
    private final Instant now;
    private final Map<String, ClusterProfile> profiles = new TreeMap<>();
    private final Map<String, Set<String>> changedValues = new HashMap<>();
    private final Map<AppKey, Scored> applications = new TreeMap<>();
    private final Map<AppKey, Decision> decisions;
    private final Set<AppKey> marked = new TreeSet<>();

    /** An application with the inputs of its next sheet. */
    private static final class Scored {
        private final Wish wish;
        private final ApplicationSpec spec;
        private final LargestRequest most;
        private final Map<String, Set<String>> full = new TreeMap<>();
        private Map<String, Set<String>> present;

        Scored(Wish wish, ApplicationSpec spec, Map<String, Set<String>> present) {
            this.wish = wish;
            this.spec = spec;
            this.most = LargestRequest.of(spec);
            this.present = present;
        }
    }

    /** Starts with the profiles and copies of a situation, and no wish. */
    ModelScore(Situation situation, Instant now) {
        this.now = now;
        decisions = situation.decisions();
        situation.clusters().forEach((name, cluster) -> {
            changedValues.put(name, cluster.changedValues());
            Optional.ofNullable(cluster.profile()).ifPresent(profile -> profiles.put(name, profile.at(now)));
        });
    }

    /** Adds a wish, whose sheet is due. */
    void wish(Wish wish) {
        AppKey key = wish.application();
        wish.wanted().ifPresent(spec -> {
            applications.put(key, new Scored(wish, spec, present(decisions.get(key))));
            marked.add(key);
        });
    }

    /** Notes that the lead has the sheets that are due from elsewhere. */
    void skipDue() {
        marked.clear();
    }

    void cluster(ClusterRecords cluster) {
        changedValues.put(cluster.name(), cluster.changedValues());
        Optional.ofNullable(cluster.profile()).ifPresent(profile -> profile(profile.at(now)));
    }

    /** Applies a change to the profile of a cluster, if it has one. */
    void change(String cluster, UnaryOperator<ClusterProfile> change) {
        Optional.ofNullable(profiles.get(cluster)).map(change).ifPresent(this::profile);
    }

    private void profile(ClusterProfile profile) {
        ClusterProfile before = profiles.put(profile.cluster(), profile);
        if (before == null) {
            marked.addAll(applications.keySet());
            return;
        }
        ProfileChange change = new ProfileChange(before, profile);
        if (change.isNone()) {
            return;
        }
        boolean moreRoom =
                !profile.capacity().freeWhenGrown().fitsIn(before.capacity().freeWhenGrown());
        applications.forEach((key, held) -> {
            boolean roomAgain = false;
            for (Set<String> full : held.full.values()) {
                roomAgain |= moreRoom && full.remove(profile.cluster());
            }
            if (!marked.contains(key) && (roomAgain || change.concerns(held.spec, held.most, held.present))) {
                marked.add(key);
            }
        });
    }

    void decided(AppKey key, Decision decision) {
        Scored held = applications.get(key);
        Map<String, Set<String>> present = present(decision);
        if (held != null && !present.equals(held.present)) {
            held.present = present;
            marked.add(key);
        }
    }

    void rescore(Rescore rescore) {
        Scored held = applications.get(rescore.application());
        if (held != null && held.wish.generation() == rescore.generation()) {
            held.full.clear();
            rescore.full().forEach((component, clusters) -> held.full.put(component, new TreeSet<>(clusters)));
            marked.add(rescore.application());
        }
    }

    /** Returns the sheets that are due. */
    List<ScoreSheet> takeSheets() {
        List<ScoreSheet> sheets = marked.stream()
                .map(key -> Objects.requireNonNull(applications.get(key)))
                .map(held -> Scorer.score(request(held)))
                .toList();
        marked.clear();
        return sheets;
    }

    ScoreRequest request(Wish wish) {
        return request(new Scored(wish, wish.wanted().orElseThrow(), present(decisions.get(wish.application()))));
    }

    private ScoreRequest request(Scored held) {
        Map<String, Duration> moveTimes = new HashMap<>();
        Optional.ofNullable(decisions.get(held.wish.application()))
                .ifPresent(decision -> decision.moves()
                        .forEach((component, move) -> Optional.ofNullable(move.seconds())
                                .ifPresent(seconds -> moveTimes.put(component, Duration.ofSeconds(seconds)))));
        return new ScoreRequest(
                held.wish.application(),
                held.wish.generation(),
                held.spec,
                profiles.values(),
                0,
                held.present,
                held.full,
                new Timing(now, moveTimes, changedValues));
    }

    private static Map<String, Set<String>> present(@Nullable Decision decision) {
        return decision == null
                ? Map.of()
                : decision.copies().stream()
                        .filter(copy -> copy.state() != CopyState.Retired)
                        .collect(Collectors.groupingBy(
                                Copy::component, Collectors.mapping(Copy::cluster, Collectors.toSet())));
    }

    Map<String, ClusterProfile> profiles() {
        return Map.copyOf(profiles);
    }
}
