package io.qonnect.client.view;

import io.qonnect.client.text.Texts;
import io.qonnect.client.view.ComponentStatus.CopyStatus;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pending;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The copies on one cluster according to the effective decisions, and the progress of removing them. */
public final class ClusterCopies {
    private final FederationView view;
    private final String cluster;
    private final List<Entry> entries = new ArrayList<>();

    /** One line for each component that left volume claims on the cluster. */
    private final List<String> left = new ArrayList<>();

    /** A copy and the decision that contains it. */
    private record Entry(AppKey application, Decision decision, Copy copy) {
        String name() {
            return Texts.app(application) + " " + copy.component();
        }
    }

    private ClusterCopies(FederationView view, String cluster) {
        this.view = view;
        this.cluster = cluster;
        view.fold().decisions().forEach((application, decision) -> {
            decision.copies().stream()
                    .filter(c -> c.cluster().equals(cluster))
                    .forEach(c -> entries.add(new Entry(application, decision, c)));
            decision.kept().stream()
                    .filter(k -> k.cluster().equals(cluster))
                    .forEach(k -> left.add(Texts.app(application) + " " + k.component()
                            + " left its data there, in its claims " + k.claims()));
        });
    }

    public static ClusterCopies of(FederationView view, String cluster) {
        return new ClusterCopies(view, cluster);
    }

    public boolean isEmpty() {
        return entries.isEmpty() && left.isEmpty();
    }

    /** Whether only data is left: no copy runs or has to be removed. */
    public boolean onlyData() {
        return entries.isEmpty() && !left.isEmpty();
    }

    /**
     * Whether {@code remove --forget} may drop every copy in this cluster. A copy qualifies if it has been replaced or
     * has finished its work. A Stranded copy also qualifies if it is exclusive, or if its component waits for the data
     * in this cluster.
     */
    public boolean canAllBeForgotten() {
        return entries.stream()
                .allMatch(e -> isReplaced(e)
                        || isDone(e)
                        || (e.copy.state() == CopyState.Stranded
                                && (e.copy.heard() != null
                                        || pending(e)
                                                .filter(PlacementBlockers::isPinnedByData)
                                                .isPresent())));
    }

    /**
     * Whether a copy has been replaced and only remains to be removed. The old copy of an entry counts as replaced even
     * while it still forwards calls.
     */
    private static boolean isReplaced(Entry entry) {
        return entry.copy.state() == CopyState.Retired
                || (entry.copy.state() == CopyState.Draining && entry.copy.unannounced());
    }

    /** Whether the copy had finished its work when its cluster was lost, so that it is not replaced. */
    private static boolean isDone(Entry entry) {
        return entry.copy.state() == CopyState.Stranded
                && entry.decision.choices().stream()
                        .anyMatch(c -> c.component().equals(entry.copy.component()) && c.done() != null);
    }

    /** Returns one line per copy, such as {@code bookinfo reviews: Serving}. */
    public List<String> lines() {
        return Stream.concat(entries.stream().map(e -> e.name() + ": " + e.copy.state() + why(e)), left.stream())
                .toList();
    }

    /** Returns the present problem of a copy, in brackets; empty = none is known. */
    private String why(Entry entry) {
        String problem = status(entry.application, entry.copy).issue();
        return problem.isEmpty() ? "" : " (" + problem + ")";
    }

    private CopyStatus status(AppKey application, Copy copy) {
        return ComponentStatus.copy(view, application, copy);
    }

    /** Returns the progress of a drain. */
    public OperationProgress drainProgress() {
        if (isEmpty()) {
            return new OperationProgress(
                    OperationProgress.Outcome.Done, List.of(cluster + " is empty: no copy is left there"));
        }
        List<String> sentences =
                new ArrayList<>(entries.stream().map(this::drainProgress).toList());
        if (entries.isEmpty()) {
            sentences.add(cluster + " is not empty: nothing runs there any more, but data is there");
        }
        sentences.addAll(left);
        if (entries.isEmpty()) {
            return new OperationProgress(OperationProgress.Outcome.DataLeft, sentences);
        }
        boolean ready = ready();
        if (entries.stream().allMatch(this::stuck)) {
            return new OperationProgress(OperationProgress.Outcome.Pending, sentences);
        }
        boolean open = !ready && entries.stream().allMatch(e -> stuck(e) || isDone(e) || isReplaced(e));
        boolean held = ready
                && entries.stream().anyMatch(e -> status(e.application, e.copy).blockedByFinalizer());
        return new OperationProgress(
                open ? OperationProgress.Outcome.OpenOnLostCluster : OperationProgress.Outcome.Waiting,
                sentences,
                held
                        ? OperationProgress.FINALIZER_HELP
                        : awaitsJob()
                                ? "It goes on when the Job has finished; drain " + cluster + " --force ends the Job."
                                : null);
    }

    /** Whether a drain waits for a running Job. */
    private boolean awaitsJob() {
        return entries.stream().anyMatch(this::awaitsJob);
    }

    private boolean awaitsJob(Entry entry) {
        return awaitedJob(entry).isPresent();
    }

    /**
     * Returns a sentence about the Jobs that keep a copy in this cluster. A report for an older command counts too,
     * because a new command does not end a Job.
     */
    private Optional<String> awaitedJob(Entry entry) {
        return pending(entry)
                .filter(p -> p.has(Pending.JOB_RUNS))
                .map(p -> Texts.plain(p.message()))
                .or(() -> view.report(cluster, entry.application.component(entry.copy.component()))
                        .flatMap(report -> ComponentStatus.awaitedJobs(entry.copy, report))
                        .map(Texts::plain));
    }

    /** Whether no other cluster can take the copy now. */
    private boolean stuck(Entry entry) {
        return entry.copy.state().runs()
                && !entry.decision.deleted()
                && pending(entry).filter(p -> !p.has(Pending.JOB_RUNS)).isPresent()
                && target(entry).map(cluster::equals).orElse(true);
    }

    private String drainProgress(Entry entry) {
        if (entry.copy.state() == CopyState.Retired) {
            return entry.name()
                    + (ready()
                            ? " is being removed" + why(entry)
                            : " is still to be removed: the cluster is not ready");
        }
        if (isDone(entry)) {
            return entry.name() + " has done its work there, and waits for the cluster to return";
        }
        if (stuck(entry)) {
            return entry.name() + " can go nowhere now: "
                    + pending(entry)
                            .map(p -> Texts.plain(p.message())
                                    + reasons(p)
                                    + (PlacementBlockers.hasExhaustedRetries(p)
                                            ? "; resume " + Texts.app(entry.application) + " tries it again"
                                            : ""))
                            .orElse("");
        }
        Optional<String> job = awaitedJob(entry);
        if (job.isPresent()) {
            return entry.name() + " waits for a Job: " + job.get();
        }
        return target(entry)
                .filter(t -> !t.equals(cluster))
                .map(t -> entry.name() + " goes to " + t + arrival(entry, t))
                .orElse(entry.name() + " waits for its turn");
    }

    private String arrival(Entry entry, String target) {
        return entry.decision.copies().stream()
                .filter(c -> c.component().equals(entry.copy.component())
                        && c.cluster().equals(target))
                .findFirst()
                .map(c -> " (" + c.state() + " there" + issueSuffix(status(entry.application, c)) + ", "
                        + entry.copy.state() + " here)")
                .orElse("");
    }

    private static String issueSuffix(CopyStatus copy) {
        String problem = copy.issue();
        return problem.isEmpty() ? "" : ": " + problem;
    }

    private static String reasons(Pending pending) {
        Map<String, Integer> reasons = pending.reasons();
        return reasons.isEmpty()
                ? ""
                : " ("
                        + reasons.entrySet().stream()
                                .map(e -> e.getValue() + " " + e.getKey())
                                .collect(Collectors.joining(", "))
                        + ")";
    }

    private static Optional<Pending> pending(Entry entry) {
        return entry.decision.pending().stream()
                .filter(p -> p.component().equals(entry.copy.component()))
                .findFirst();
    }

    private static Optional<String> target(Entry entry) {
        return entry.decision.choices().stream()
                .filter(c -> c.component().equals(entry.copy.component()))
                .map(c -> c.cluster())
                .findFirst();
    }

    /** Whether the cluster's agent reports and a node is ready; false for a cluster that has never reported. */
    public boolean ready() {
        var profile = view.profiles().get(cluster);
        return profile != null && profile.ready();
    }
}
