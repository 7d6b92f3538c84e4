package io.qonnect.client.status.component;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.planner.status.ComponentProgress;
import io.qonnect.planner.status.ReportedCopy;
import io.qonnect.planner.status.SpreadProgress;
import io.qonnect.qos.explain.PlacementExplainer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status of a component.
 *
 * @param application {@code ns/name}
 * @param component name of the component
 * @param state the overall state
 * @param cluster the cluster where the component serves; null = none
 * @param generation generation of the newest application version
 * @param copies its copies, ordered by cluster
 * @param waitsFor why no cluster can take the component; null = the component is not Pending
 * @param health whether the component serves its users
 * @param activity what is being done with the component
 * @param why why its cluster was chosen; null = it has none
 * @param clusters the clusters in which a spread component serves, of which {@code cluster} is the first
 * @param spread the summary of its slots; null = the component is not spread
 * @param slots the slots of a spread component, those that need attention first
 * @param data null = its data does not move with it
 */
@JsonPropertyOrder({"application", "component", "state", "cluster", "generation", "copies", "pending"})
public record ComponentStatus(
        AppKey application,
        String component,
        AppState state,
        @Nullable String cluster,
        long generation,
        List<CopyStatus> copies,
        @JsonIgnore @Nullable PendingComponent waitsFor,
        Health health,
        Activity activity,
        @Nullable String why,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> clusters,
        @Nullable SpreadStatus spread,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SlotStatus> slots,
        @Nullable ComponentDataStatus data) {
    /** The number of sites that a list shows of one component. */
    public static final int LISTED_SITES = 10;

    public ComponentStatus {
        copies = List.copyOf(copies);
        clusters = List.copyOf(clusters);
        slots = List.copyOf(slots);
    }

    /**
     * Returns this status for a list: of many sites, only the few remain that need attention most.
     *
     * @param site a site that the list is about, which remains too
     */
    public ComponentStatus abridged(Optional<String> site) {
        return abridged(LISTED_SITES, site);
    }

    /** Like {@link #abridged(Optional)}, with at most {@code limit} sites. A component without sites stays whole. */
    public ComponentStatus abridged(int limit, Optional<String> site) {
        // the sites of a component that has changed to a number are still being removed
        if (slots.size() <= (hasSites() ? limit : Spread.MAX_CLUSTERS + limit)) {
            return this;
        }
        List<SlotStatus> first = slots.stream()
                .sorted(Comparator.comparing(
                        (SlotStatus slot) -> slot.isSite() && !site.equals(Optional.ofNullable(slot.cluster()))))
                .limit(hasSites() ? limit : Spread.MAX_CLUSTERS + limit)
                .toList();
        Set<String> kept = first.stream().map(SlotStatus::slot).collect(Collectors.toSet());
        return new ComponentStatus(
                application,
                component,
                state,
                cluster,
                generation,
                copies.stream().filter(copy -> kept.contains(copy.slot())).toList(),
                waitsFor,
                health,
                activity,
                why,
                clusters.stream().limit(first.size()).toList(),
                spread,
                first,
                data);
    }

    /** Returns the lead's words for {@link #waitsFor}. */
    @JsonProperty
    public @Nullable String pending() {
        return waitsFor == null ? null : waitsFor.message();
    }

    /** Whether the component runs at every matching site. */
    public boolean hasSites() {
        return spread != null && spread.sites();
    }

    /**
     * The status of a copy, which is a component in one cluster.
     *
     * @param cluster the copy's cluster
     * @param state the state that the leader decided
     * @param seen the condition that the agent reports; null = it has not reported since the leader last changed this
     *     copy
     * @param ready ready and wanted pods, such as {@code 1/1}; {@code -} when nothing is reported
     * @param generation generation of the application version that the copy runs
     * @param stamp the leader epoch and sequence number of the decision that last changed this copy, as
     *     {@code epoch.seq}
     * @param replicas wanted replicas
     * @param reason reason for the copy's state, and the agent's message
     * @param code the agent's code for the problem, such as {@code Terminating}; null = no problem
     * @param message the agent's message about the problem; null = no problem
     * @param missing number of pods that are not ready and keep the copy from being Available; completed Jobs do not
     *     count
     * @param idle whether an autoscaler has scaled the copy to zero
     * @param notes lasting states of single objects, which the copy's condition does not show
     * @param slot the slot of a spread component that the copy fills, as in {@link SlotStatus}; else null
     * @param role what a Retired copy does in a move with data, see {@link ComponentDataStatus#roleOf}; null = nothing
     * @param hasReadyPods whether the copy has ready pods, as far as is known
     * @param stalls whether the copy should serve, but a fault keeps it from becoming Available
     */
    public record CopyStatus(
            String cluster,
            CopyState state,
            @Nullable CopyCondition seen,
            String ready,
            long generation,
            String stamp,
            int replicas,
            String reason,
            @Nullable String code,
            @Nullable String message,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int missing,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean idle,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ObjectNote> notes,
            @Nullable String slot,
            @Nullable String role,
            @JsonIgnore boolean hasReadyPods,
            @JsonIgnore boolean stalls) {
        /** Whether the agent reports that the copy cannot become available by itself. */
        public boolean failed() {
            return ReportedCopy.isFailure(seen);
        }

        /** Returns the notes on work that is not done. Only a serving copy is expected to do the work. */
        public List<ObjectNote> undoneWork() {
            return notes.stream()
                    .filter(note -> state == CopyState.Serving && note.kind().isUndoneWork())
                    .toList();
        }

        /** Returns the word to show: the copy's part in a move with data, or else its state. */
        public String label() {
            return role == null ? state.name() : role;
        }

        /** Returns the ready pods for a table: {@code 1/1}, or {@code idle}. */
        public String pods() {
            return idle ? "idle" : ready;
        }

        /**
         * Whether a finalizer blocks the removal of one of the copy's objects. Such a block lasts until somebody
         * intervenes.
         */
        public boolean blockedByFinalizer() {
            return TERMINATING.equals(code);
        }

        /** Whether the copy is to be removed from a revoked cluster. No other copy has a message without a report. */
        boolean awaitsForget() {
            return state == CopyState.Retired && seen == null && message != null;
        }

        /** Returns the ready pods, such as {@code 0/1 ready}, followed by the agent's message if there is one. */
        public String progress() {
            String why = reasonText();
            String pods = seen == null ? "no report yet" : ready.equals(podCount(0, 0)) ? "no pods" : ready + " ready";
            return pods + (why.isEmpty() ? "" : "; " + why);
        }

        /** Returns the present problem; empty = none is known. */
        public String issue() {
            if (state == CopyState.Stranded) {
                return ""; // the last report from a lost cluster may be outdated
            }
            String why = reasonText();
            return why.isEmpty() && missing > 0 && state == CopyState.Serving ? ready + " ready" : why;
        }

        /**
         * Returns whether {@code pending}, the reason why the component cannot be placed, already quotes the agent's
         * message. The message is then not shown a second time.
         */
        boolean isCoveredBy(@Nullable String pending) {
            return pending != null
                    && message != null
                    && DisplayFormatter.plain(pending).contains(DisplayFormatter.plain(message));
        }

        private String reasonText() {
            if (failed()) {
                return seen + ": " + DisplayFormatter.plain(message == null ? reason : message);
            }
            return message == null ? "" : DisplayFormatter.plain(message);
        }
    }

    /** The agents' code for an object that is deleted and blocked by a finalizer. */
    private static final String TERMINATING = "Terminating";

    /**
     * Returns whether the component counts as serving: it has ready pods in the cluster that serves it, as far as is
     * known, or its Jobs wait for their start or have completed.
     */
    public boolean serves() {
        return finished()
                || state == AppState.Scheduled
                || !clusters.isEmpty()
                || (cluster != null
                        && copies.stream()
                                .filter(c -> c.state() == CopyState.Serving)
                                .anyMatch(CopyStatus::hasReadyPods));
    }

    /**
     * Returns the present problems, each beginning with the component's name, such as {@code web in fog-1: 0/1 ready}.
     */
    public List<String> issues() {
        List<String> problems = new ArrayList<>();
        if (spread != null) {
            problems.addAll(SlotSentences.issues(this, spread));
        } else {
            copies.stream()
                    .filter(c -> !c.issue().isEmpty() && !c.isCoveredBy(pending()))
                    .forEach(c -> problems.add(component + " in " + c.cluster() + ": " + c.issue()));
        }
        if (waitsFor != null) {
            problems.add(DisplayFormatter.plain(waitsFor.describe()));
        }
        if (data != null) {
            problems.addAll(data.issues(component, waitsFor));
        }
        return problems;
    }

    /** Whether the component serves with fewer pods than wanted. */
    public boolean servesDegraded() {
        return serves() && copies.stream().anyMatch(c -> c.state() == CopyState.Serving && c.missing() > 0);
    }

    /** Returns whether the component has run to completion, as a Job does, and needs no cluster any more. */
    public boolean finished() {
        return cluster == null && spread == null && (state == AppState.Serving || state == AppState.Retiring);
    }

    /** Returns the components of an application that are in its spec or still exist in some cluster. */
    public static List<ComponentStatus> of(FederationView view, AppKey application) {
        Optional<Wish> wish = Optional.ofNullable(view.wishes().get(application));
        Optional<Decision> decision = view.decisionState().decision(application);
        Set<String> names = new TreeSet<>();
        List<String> wanted = wish.flatMap(Wish::wanted).stream()
                .flatMap(spec -> spec.components().stream())
                .map(ComponentSpec::name)
                .toList();
        names.addAll(wanted);
        decision.ifPresent(d -> d.copies().forEach(c -> names.add(c.component())));
        List<String> order = new ArrayList<>(wanted);
        names.stream().filter(n -> !wanted.contains(n)).forEach(order::add);
        long generation = wish.map(Wish::generation)
                .orElse(decision.map(Decision::generation).orElse(0L));
        return order.stream()
                .map(name -> of(view, application, name, generation, decision))
                .toList();
    }

    private static ComponentStatus of(
            FederationView view, AppKey application, String name, long generation, Optional<Decision> decision) {
        List<Copy> copies = decision.map(Decision::copies).orElse(List.of()).stream()
                .filter(c -> c.component().equals(name))
                .toList();
        ComponentKey key = application.component(name);
        ComponentProgress progress = progress(view, key);
        SpreadProgress spread = progress.spread();
        String across = CurrentSpec.of(application, view.wishes())
                .flatMap(spec -> ComponentProgress.spreadOf(spec, name))
                .map(Spread::across)
                .orElse(null);
        List<SlotStatus> slots = spread == null ? List.of() : SlotStatus.of(view, key, spread, across);
        SpreadStatus summary = spread == null ? null : SpreadStatus.of(spread, slots, across);
        List<String> clusters = spread == null ? List.of() : SpreadStatus.servingClusters(spread);
        // a slot without a cluster does not make a component Pending whose other slots run
        PendingComponent pending = decision.filter(
                        any -> spread == null || progress.phase() == ComponentProgress.Phase.Pending)
                .map(d -> d.pending(name))
                .filter(reason -> !reason.awaitsDataMove())
                .orElse(null);
        String cluster = Stream.concat(
                        clusters.stream(),
                        copies.stream()
                                .filter(c -> c.state() == CopyState.Serving)
                                .map(Copy::cluster))
                .findFirst()
                .orElse(null);
        return new ComponentStatus(
                application,
                name,
                AppState.of(progress),
                cluster,
                generation,
                copies.stream()
                        .map(c -> copy(view, application, c, spread != null))
                        .toList(),
                pending,
                HealthAssessor.ofComponent(view, key, progress, summary, slots),
                Activity.of(progress, copies),
                decision.map(d -> d.choice(name))
                        .flatMap(PlacementExplainer::firstReason)
                        .or(() -> decision.flatMap(d -> d.waitingRun(name)).map(JobRun::describeWait))
                        .orElse(null),
                clusters,
                summary,
                slots,
                ComponentDataStatus.of(view, key).orElse(null));
    }

    /** Returns the progress of a component. */
    static ComponentProgress progress(FederationView view, ComponentKey key) {
        return ComponentProgress.of(
                view.wishes().get(key.application()),
                view.decisionState().decision(key.application()).orElse(null),
                key.component(),
                cluster -> view.report(cluster, key).orElse(null),
                view::isOffline);
    }

    private static String podCount(int ready, int wanted) {
        return ready + "/" + wanted;
    }

    private static boolean isBlank(@Nullable String text) {
        return text == null || text.isBlank();
    }

    /** Returns the status of a component in one cluster. */
    public static CopyStatus copy(FederationView view, AppKey application, Copy copy) {
        return copy(view, application, copy, !copy.slot().isFirst());
    }

    private static CopyStatus copy(FederationView view, AppKey application, Copy copy, boolean spread) {
        Optional<ComponentReport> last = view.report(copy.cluster(), application.component(copy.component()));
        ReportedCopy reported = new ReportedCopy(copy, last.orElse(null));
        Optional<ComponentReport> report = Optional.ofNullable(reported.report());
        CopyCondition seen = report.map(ComponentReport::condition).orElse(null);
        // for a failed component copy, show only the agent's message, because the reason of the decision would be
        // misleading
        boolean alone = copy.reason().isBlank() || ReportedCopy.isFailure(seen);
        String message = report.map(r -> isBlank(r.message()) ? r.reason() : r.message())
                .filter(m -> !m.isBlank())
                .or(() -> report.flatMap(r -> awaitedJobs(copy, r)))
                .or(() -> awaitedForget(view, copy))
                .orElse(null);
        String reason = Optional.ofNullable(message)
                .map(m -> alone ? m : copy.reason() + ": " + m)
                .orElse(copy.reason());
        return new CopyStatus(
                copy.cluster(),
                copy.state(),
                seen,
                report.map(r -> podCount(r.readyReplicas(), r.wantedReplicas())).orElse("-"),
                copy.generation(),
                copy.stamp().text(),
                copy.replicas(),
                reason,
                report.map(ComponentReport::reason).orElse(null),
                message,
                reported.missingPods(),
                report.filter(ComponentReport::idle).isPresent(),
                // A note outlasts a new command, so an earlier report counts. That of a lost cluster may be outdated.
                last.filter(r -> copy.state() != CopyState.Stranded)
                        .map(ComponentReport::notes)
                        .orElse(List.of()),
                spread ? SlotStatus.nameOf(copy.slot()) : null,
                ComponentDataStatus.roleOf(copy),
                reported.hasReadyPods(),
                reported.isStalled());
    }

    /** Returns what ends the removal of a copy from a revoked cluster; empty = the copy is no such one. */
    public static Optional<String> awaitedForget(FederationView view, Copy copy) {
        return view.isRevoked(copy.cluster()) && !copy.state().runs()
                ? Optional.of("a revoked cluster cannot confirm the removal; `remove " + copy.cluster()
                        + " --forget` ends the wait")
                : Optional.empty();
    }

    /**
     * Returns a sentence that names the running Jobs that delay a component's removal from a cluster. Returns empty if
     * no Job runs there, or if the copy is not Draining.
     */
    public static Optional<String> awaitedJobs(Copy copy, ComponentReport report) {
        List<String> jobs = report.workOrNone().runs().stream()
                .map(run -> "Job " + run.name() + (run.stuck() ? ", which cannot start," : ""))
                .toList();
        return copy.state() != CopyState.Draining || jobs.isEmpty()
                ? Optional.empty()
                : Optional.of("it stays until " + String.join(" and ", jobs) + (jobs.size() == 1 ? " has" : " have")
                        + " finished");
    }
}
