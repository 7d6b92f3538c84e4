package io.qonnect.client.status.progress;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.ComponentStatus.CopyStatus;
import io.qonnect.client.status.progress.DrainStep.Stage;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.explain.RejectionSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The components that are placed on one cluster, and the progress of removing them. */
public final class ClusterDrainStatus {
    private final FederationView view;
    private final String cluster;
    private final List<PlacedCopy> entries = new ArrayList<>();

    /** One line for each component that left volume claims on the cluster, or has an undeclared copy there. */
    private final List<String> retainedClaimLines = new ArrayList<>();

    /** A component's copy in this cluster, and the placement decision that lists it. */
    private record PlacedCopy(AppKey application, Decision decision, Copy copy) {
        String name() {
            return DisplayFormatter.app(application) + " " + copy.component();
        }
    }

    private ClusterDrainStatus(FederationView view, String cluster) {
        this.view = view;
        this.cluster = cluster;
        view.decisionState().decisions().forEach((application, decision) -> {
            decision.copies().stream()
                    .filter(c -> c.cluster().equals(cluster))
                    .forEach(c -> entries.add(new PlacedCopy(application, decision, c)));
            decision.kept().stream()
                    .filter(k -> k.cluster().equals(cluster) && !decision.isOldCopy(k))
                    .forEach(k -> retainedClaimLines.add(DisplayFormatter.app(application) + " " + k.component()
                            + " left its data there, in its PVCs " + k.claims()));
            decision.undeclared().stream()
                    .filter(copy -> copy.cluster().equals(cluster))
                    .forEach(copy -> retainedClaimLines.add(DisplayFormatter.app(application) + " " + copy.component()
                            + " is reported there outside its declaration, and may have data there"));
        });
    }

    public static ClusterDrainStatus of(FederationView view, String cluster) {
        return new ClusterDrainStatus(view, cluster);
    }

    /** Returns a line for each component with old claims here. Such claims do not keep a cluster from being empty. */
    public List<String> oldClaimLines() {
        return DataDrainSentences.oldClaims(view, cluster);
    }

    /** Whether the cluster has the current data of a component with {@code data}. */
    public boolean holdsData() {
        return entries.stream().anyMatch(this::holdsData);
    }

    public boolean isEmpty() {
        return entries.isEmpty() && retainedClaimLines.isEmpty();
    }

    /** Returns whether all components have left the cluster, but PersistentVolumeClaims of theirs remain. */
    public boolean onlyData() {
        return entries.isEmpty() && !retainedClaimLines.isEmpty();
    }

    /**
     * Returns whether {@code remove --forget} may give up every component in this cluster. That is allowed for a component that has already been replaced, and for the copy of a site, which nothing replaces. If the cluster is lost, it is also allowed for a component that has
     * finished its work, must never run in two clusters, or is tied to data in this cluster.
     */
    public boolean canAllBeForgotten() {
        return entries.stream()
                .allMatch(e -> isReplaced(e)
                        || isDone(e)
                        || e.copy.slot().isSite()
                        || (e.copy.state() == CopyState.Stranded
                                && (e.copy.lastReport() != null
                                        || pending(e)
                                                .filter(one -> one.has(PendingReason.DATA_KEPT))
                                                .isPresent())));
    }

    /**
     * Returns whether the component only awaits removal from this cluster. This includes a draining entry, such as an
     * Ingress, whose DNS name has already passed to another cluster.
     */
    private static boolean isReplaced(PlacedCopy entry) {
        return entry.copy.state() == CopyState.Retired
                || (entry.copy.state() == CopyState.Draining && entry.copy.unannounced());
    }

    /** Whether the component copy had finished its work when its cluster was lost, so that it is not replaced. */
    private static boolean isDone(PlacedCopy entry) {
        return entry.copy.state() == CopyState.Stranded
                && entry.decision.choices().stream()
                        .anyMatch(c -> c.component().equals(entry.copy.component()) && c.done() != null);
    }

    /** Returns one line per component copy, such as {@code bookinfo reviews: Serving}. */
    public List<String> lines() {
        return Stream.concat(
                        entries.stream()
                                .map(e -> e.name() + ": "
                                        + status(e.application, e.copy).label()
                                        + (holdsData(e) ? ", with the only current data" : "") + reasonText(e)),
                        retainedClaimLines.stream())
                .toList();
    }

    /** Returns the present problem of a component copy, in brackets; empty = none is known. */
    private String reasonText(PlacedCopy entry) {
        String problem = status(entry.application, entry.copy).issue();
        return problem.isEmpty() ? "" : " (" + problem + ")";
    }

    private CopyStatus status(AppKey application, Copy copy) {
        return ComponentStatus.copy(view, application, copy);
    }

    /** Returns a warning if a drain would stop copies instead of moving them, because the cluster is their site. */
    public Optional<Warning> siteWarning() {
        List<String> names = entries.stream()
                .filter(e -> e.copy.slot().isSite() && e.copy.state().runs())
                .map(PlacedCopy::name)
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(WarningCode.SITE_DRAINED.of(cluster, names));
    }

    /** Returns the progress of a drain. */
    public OperationProgress drainProgress() {
        List<String> leaving = DataDrainSentences.movesFrom(view, cluster);
        if (isEmpty() && !leaving.isEmpty()) {
            return OperationProgress.of(OperationProgress.Outcome.Waiting, leaving);
        }
        if (isEmpty()) {
            return OperationProgress.of(
                    OperationProgress.Outcome.Done,
                    Stream.concat(Stream.of(cluster + " is empty: no copy is left there"), oldClaimLines().stream())
                            .toList());
        }
        List<String> sentences =
                new ArrayList<>(steps().stream().map(DrainStep::text).toList());
        if (entries.isEmpty()) {
            sentences.add(cluster + " is not empty: nothing runs there any more, but data is there");
        }
        sentences.addAll(retainedClaimLines);
        if (entries.isEmpty()) {
            return OperationProgress.of(OperationProgress.Outcome.DataLeft, sentences);
        }
        boolean ready = ready();
        if (entries.stream().allMatch(this::stuck)) {
            return OperationProgress.of(OperationProgress.Outcome.Pending, sentences);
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

    private boolean awaitsJob(PlacedCopy entry) {
        return awaitedJob(entry).isPresent();
    }

    /**
     * Returns a sentence about the running Jobs that keep a component in this cluster, or empty if there are none. The
     * agent's last report is used even if it predates the lead's latest decision, because the Jobs keep running.
     */
    private Optional<String> awaitedJob(PlacedCopy entry) {
        return pending(entry)
                .filter(p -> p.has(PendingReason.JOB_RUNS))
                .map(p -> DisplayFormatter.plain(p.message()))
                .or(() -> view.report(cluster, entry.application.component(entry.copy.component()))
                        .flatMap(report -> ComponentStatus.awaitedJobs(entry.copy, report))
                        .map(DisplayFormatter::plain));
    }

    /**
     * Whether the copy does not leave by itself: no other cluster can take it, or a hold lasts until somebody ends it.
     */
    private boolean stuck(PlacedCopy entry) {
        PendingComponent why = pending(entry).orElse(null);
        if (data(entry).filter(data -> data.moves() || data.awaitsRetry(why)).isPresent()) {
            return false;
        }
        if (entry.copy.slot().isSite()) {
            ClusterRegistration registration = view.clusters().get(cluster);
            return entry.copy.state().runs()
                    && entry.decision.pause() != null
                    && (registration == null || !registration.forced());
        }
        return (entry.copy.state().runs() || holdsData(entry))
                && !entry.decision.deleted()
                && pending(entry).filter(p -> !p.has(PendingReason.JOB_RUNS)).isPresent()
                && target(entry).map(cluster::equals).orElse(true);
    }

    /** Whether the copy is in the home of data that moves with its component. */
    private boolean holdsData(PlacedCopy entry) {
        return data(entry).filter(data -> data.home().equals(cluster)).isPresent();
    }

    private Optional<ComponentDataStatus> data(PlacedCopy entry) {
        return ComponentDataStatus.of(view, entry.application.component(entry.copy.component()));
    }

    /** Returns what a drain waits for of each copy. */
    public List<DrainStep> steps() {
        return entries.stream()
                .map(entry -> data(entry)
                        .flatMap(data -> DataDrainSentences.ofCopy(view, entry.copy, data, pending(entry), ready()))
                        .map(clause -> new DrainStep(entry.name(), Stage.WithData, clause))
                        .orElseGet(() -> step(entry)))
                .toList();
    }

    private DrainStep step(PlacedCopy entry) {
        String name = entry.name();
        if (entry.copy.state() == CopyState.Retired) {
            return ready()
                    ? new DrainStep(name, Stage.Removing, reasonText(entry))
                    : new DrainStep(name, Stage.NotReady, "");
        }
        if (entry.copy.slot().isSite()) {
            return new DrainStep(name, stuck(entry) ? Stage.SitePaused : Stage.SiteStops, "");
        }
        if (isDone(entry)) {
            return new DrainStep(name, Stage.Done, "");
        }
        if (stuck(entry)) {
            PendingComponent pending = pending(entry).orElseThrow();
            String retry = pending.has(PendingReason.REPEATEDLY_FAILED)
                    ? "; resume " + DisplayFormatter.app(entry.application) + " tries it again"
                    : "";
            return new DrainStep(
                    name,
                    pending.has(PendingReason.PAUSED) || pending.has(PendingReason.IN_FORCE) ? Stage.Held : Stage.Stuck,
                    DisplayFormatter.plain(pending.message()) + reasons(pending) + retry);
        }
        return awaitedJob(entry)
                .map(job -> new DrainStep(name, Stage.AwaitsJob, job))
                .or(() -> target(entry)
                        .filter(t -> !t.equals(cluster))
                        .map(t -> new DrainStep(name, Stage.Moving, t + arrival(entry, t))))
                .orElse(new DrainStep(name, Stage.Queued, ""));
    }

    private String arrival(PlacedCopy entry, String target) {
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

    /** Returns why the other clusters do not take a component, in brackets; empty = it is held for another reason. */
    private static String reasons(PendingComponent pending) {
        return RejectionSummary.countsClusters(pending) ? " (" + RejectionSummary.whyPending(pending) + ")" : "";
    }

    private static Optional<PendingComponent> pending(PlacedCopy entry) {
        return entry.decision.pending().stream()
                .filter(p -> p.slot().equals(entry.copy.slot()))
                .findFirst();
    }

    private static Optional<String> target(PlacedCopy entry) {
        return entry.decision.choices().stream()
                .filter(c -> c.slot().equals(entry.copy.slot()))
                .map(c -> c.cluster())
                .findFirst();
    }

    /** Whether the cluster's agent reports and a node is ready; false for a cluster that has never reported. */
    public boolean ready() {
        var profile = view.profiles().get(cluster);
        return profile != null && profile.ready() && !view.isRevoked(cluster);
    }
}
