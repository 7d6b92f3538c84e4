package io.qonnect.client.dryrun;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.view.DryRunResult;
import io.qonnect.client.view.TopicRecord;
import io.qonnect.client.view.View;
import io.qonnect.client.view.WishRemarks;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.WishHash;
import io.qonnect.kb.change.Replacement;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.connectivity.CallRemarks;
import io.qonnect.planner.dryrun.DryRunLead;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.Timing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Shows what a wish would change. Reads the same topics as the lead and decides locally by the same rules; writes
 * nothing and puts no load on the lead.
 */
public final class ServerDryRun {
    private static final Set<String> TOPICS =
            Set.of(Topics.APPLICATIONS, Topics.CLUSTERS, Topics.CLUSTER_PROFILES, Topics.DECISIONS);

    private final View view = new View();
    private final List<TopicRecord> decisions = new ArrayList<>();

    /** The clusters that have a copy now, by component. */
    private final Map<String, Set<String>> present = new TreeMap<>();

    /** The copies that would run. */
    private List<Copy> planned = List.of();

    /** The last report of each cluster on each subject, oldest first. */
    private final Map<String, TopicRecord> reports = new LinkedHashMap<>();

    /**
     * The result of a dry run.
     *
     * @param outlook where the components would go, and why
     * @param replacements objects that would be deleted and created again in place, and the consequences; one sentence
     *     each
     * @param unlinked calls that cannot be linked; one sentence each
     */
    public record Answer(DryRunResult outlook, List<String> replacements, List<String> unlinked) {}

    /** Whether a dry run needs the records of a topic. */
    public static boolean reads(String topic) {
        return TOPICS.contains(topic) || Topics.clusterOfReports(topic).isPresent();
    }

    /**
     * Returns what the wish would change if it were accepted now, including its objects; called after all records were
     * added.
     *
     * @throws RequestFailed when no decision is possible
     */
    public Answer ask(AppKey application, ApplicationSpec wanted) {
        DryRunResult outlook = answer(application, wanted);
        return new Answer(
                outlook, replacements(application, wanted), CallRemarks.unlinked(application, wanted, view.wishes()));
    }

    /** Names the kinds that only some clusters may serve, which a dry run does not check; empty = there are none. */
    public static Optional<String> unknown(ApplicationSpec wanted) {
        Set<String> kinds = new TreeSet<>();
        wanted.components().stream()
                .flatMap(component -> component.manifests().stream())
                .filter(object -> object.path("apiVersion").asText().matches("[^/]+\\.[^/]+/.*")
                        && !object.path("apiVersion").asText().contains(".k8s.io/"))
                .forEach(object -> kinds.add(object.path("kind").asText()));
        return kinds.isEmpty()
                ? Optional.empty()
                : Optional.of("Not looked at: which clusters serve " + String.join(", ", kinds)
                        + ". Name them under placement.clusterAffinity where not all do.");
    }

    /** Adds a record. The records of a partition must come in order. */
    public void take(TopicRecord entry) {
        if (entry.topic().equals(Topics.DECISIONS)) {
            decisions.add(entry);
        }
        if (Topics.clusterOfReports(entry.topic()).isEmpty()) {
            view.accept(entry);
            return;
        }
        String key = entry.topic() + "/" + entry.key();
        reports.remove(key);
        if (entry.value() != null) {
            reports.put(key, entry);
        }
    }

    /** Decides on the wish; called after all records were added. */
    public DryRunResult answer(AppKey application, ApplicationSpec wanted) {
        if (view.clusters().isEmpty()) {
            throw RequestFailed.notAccepted("No cluster has joined yet, so nothing can be placed.");
        }
        Optional<Decision> before = view.fold().decision(application);
        Wish wish = wish(application, wanted, before);
        present.clear();
        before.ifPresent(d -> d.copies().stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .forEach(copy -> present.computeIfAbsent(copy.component(), c -> new TreeSet<>())
                        .add(copy.cluster())));
        ScoreSheet[] newest = new ScoreSheet[1];
        Decision after = rehearsal()
                .decide(wish, leaveOut -> {
                    Map<String, Set<String>> full = new TreeMap<>();
                    leaveOut.forEach((component, clusters) -> full.put(component, Set.copyOf(clusters)));
                    newest[0] = Scorer.score(new ScoreRequest(
                            application,
                            wish.generation(),
                            wanted,
                            view.profiles().values(),
                            0,
                            present,
                            full,
                            Timing.at(Instant.now())));
                    return newest[0];
                })
                .orElseThrow(() -> RequestFailed.notAccepted("The lead cannot decide on this wish now."));
        planned = after.copies().stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .toList();
        DryRunResult result = DryRunResult.of(before, after, newest[0]);
        return WishRemarks.inForce(application, view.wishes())
                .map(inForce -> result.replacing(inForce, wanted))
                .orElse(result);
    }

    /** Returns the objects that would be deleted and created again in place; called after {@link #answer}. */
    public List<String> replacements(AppKey application, ApplicationSpec wanted) {
        Wish wish = view.wishes().get(application);
        ApplicationSpec inForce = wish == null ? null : wish.spec();
        if (inForce == null) {
            return List.of();
        }
        List<String> sentences = new ArrayList<>();
        for (ComponentSpec component : wanted.components()) {
            boolean claims = Replacement.claimsVolumes(component.manifests());
            inForce.components().stream()
                    .filter(old -> meet(old, component))
                    .flatMap(old -> old.manifests().stream())
                    .forEach(old -> component.manifests().stream()
                            .filter(object -> ObjectIds.of(old).equals(ObjectIds.of(object)))
                            .flatMap(object -> Replacement.of(
                                    old,
                                    object,
                                    Replacement.isAlone(object.path("kind").asText(), wanted.isExclusive(), claims))
                                    .stream())
                            .forEach(replacement -> sentences.add(replacement.sentence())));
        }
        return sentences;
    }

    /** Whether a component would run in a cluster where a component of the version in force runs now. */
    private boolean meet(ComponentSpec old, ComponentSpec wanted) {
        return planned.stream()
                .anyMatch(copy -> copy.component().equals(wanted.name())
                        && present.getOrDefault(old.name(), Set.of()).contains(copy.cluster()));
    }

    /** Builds the wish as the Intake processor would accept it. An unchanged wish keeps its generation. */
    private Wish wish(AppKey application, ApplicationSpec wanted, Optional<Decision> before) {
        String hash = WishHash.of(wanted);
        Wish inForce = view.wishes().get(application);
        if (inForce != null && inForce.hash().equals(hash)) {
            return inForce;
        }
        long decided = before.map(Decision::generation).orElse(-1L);
        long newest = Math.max(decided, inForce == null ? -1 : inForce.generation());
        return new Wish(application, newest + 1, hash, false, wanted);
    }

    private DryRunLead rehearsal() {
        DryRunLead rehearsal = new DryRunLead(view.fold().systemId().orElse("qonnect"), Instant.now());
        view.clusters().values().forEach(rehearsal::registration);
        view.profiles().values().forEach(rehearsal::profile);
        reports.values().forEach(entry -> {
            byte[] value = entry.value();
            String cluster = Topics.clusterOfReports(entry.topic()).orElseThrow();
            if (value != null) {
                Json.tryRead(value, Report.class)
                        .ifPresent(
                                report -> rehearsal.report(cluster, report, Instant.ofEpochMilli(entry.timestamp())));
            }
        });
        decisions.forEach(entry -> {
            byte[] value = entry.value();
            Optional<Decision> decision = value == null ? Optional.empty() : Json.tryRead(value, Decision.class);
            decision.ifPresentOrElse(
                    d -> rehearsal.decision(entry.offset(), d), () -> rehearsal.unreadableDecision(entry.offset()));
        });
        return rehearsal;
    }
}
