package io.qonnect.client.status.progress;

import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.ComponentStatus.CopyStatus;
import io.qonnect.client.status.component.RolloutStatus;
import io.qonnect.client.status.component.SlotSentences;
import io.qonnect.client.status.component.SpreadStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.HookRun;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.planner.status.ClusterNameList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a published application version, a delete or a drain.
 *
 * @param outcome whether the operation is over, and how it ended
 * @param sentences what is waited for, or the result
 * @param help what the user has to do, where the operation does not go on by itself; null = nothing
 */
public record OperationProgress(
        Outcome outcome, List<String> sentences, @Nullable String help) {
    public OperationProgress {
        sentences = List.copyOf(sentences);
    }

    public static OperationProgress of(Outcome outcome, List<String> sentences) {
        return new OperationProgress(outcome, sentences, null);
    }

    /** The outcome, or Waiting as long as there is none. */
    public enum Outcome {
        Waiting,
        /** The operation has completed. */
        Done,
        /** The spec was refused. */
        Refused,
        /** The application version is accepted, and no cluster can take a component now. */
        Pending,
        /**
         * The application version is accepted, and is not tried again automatically: a component or its move with data failed too often, a hook has failed, or its roll-out has stopped.
         */
        LeftAlone,
        /** All that can be removed now is gone. What remains is on clusters that are not ready. */
        OpenOnLostCluster,
        /** No component copy is left on the cluster, but it still holds data that exists nowhere else. */
        DataLeft
    }

    /** The advice that is shown when a finalizer keeps a deleted object in Terminating. */
    public static final String FINALIZER_HELP =
            "It does not end by itself: start the controller that the finalizer belongs to, or bring"
                    + " back the node; see \"Terminating\" in docs/runbook.md.";

    private static OperationProgress of(Outcome outcome, String... sentences) {
        return of(outcome, List.of(sentences));
    }

    /**
     * Returns the progress of a published spec.
     *
     * @param offset the spec's offset in the {@code specs} topic
     * @param hash the content hash of the spec. Publishing an unchanged spec creates no new generation, so an equal
     *     hash also counts as accepted
     */
    public static OperationProgress ofSpec(FederationView view, AppKey key, long offset, String hash) {
        return ofSpec(
                view,
                key,
                offset,
                ChangeVerdict.of(view, key, offset, wish -> wish.hash().equals(hash)));
    }

    /** Returns the progress of a published spec, from Intake's verdict on it. */
    public static OperationProgress ofSpec(FederationView view, AppKey key, long offset, ChangeVerdict verdict) {
        DeadLetter refusal = verdict.refusal();
        if (refusal != null) {
            return of(Outcome.Refused, refusal.problems());
        }
        Wish wish = verdict.wish();
        if (wish == null || verdict.outcome() == ChangeVerdict.Outcome.Waiting) {
            return of(Outcome.Waiting, "waiting for the spec at offset " + offset + " to be accepted");
        }
        if (wish.deleted()) {
            return of(
                    Outcome.Refused,
                    "The application was deleted meanwhile, by the record at offset " + wish.generation() + ".");
        }
        Optional<Decision> decision =
                view.decisionState().decision(key).filter(d -> d.generation() >= wish.generation());
        if (decision.isEmpty()) {
            return of(
                    Outcome.Waiting,
                    "accepted as generation " + wish.generation() + "; waiting for the lead to decide");
        }
        Optional<RolloutStatus> rollout = RolloutStatus.of(view, key)
                .filter(one -> one.to() >= wish.generation() && one.state() != Rollout.State.Complete);
        if (rollout.filter(RolloutStatus::isStalled).isPresent()) {
            return of(Outcome.LeftAlone, "roll-out: " + rollout.get().describe());
        }
        HookRun hooks = decision.get().hooks();
        if (hooks != null && hooks.failure() != null) {
            return of(Outcome.LeftAlone, hooks.failure());
        }
        List<ComponentStatus> components = ComponentStatus.of(view, key);
        boolean leftAlone = components.stream()
                        .anyMatch(c -> c.waitsFor() != null
                                && c.data() != null
                                && c.data().needsResume())
                || decision.get().pending().stream().anyMatch(one -> one.has(PendingReason.REPEATEDLY_FAILED));
        OperationProgress progress = ofComponents(view, components, leftAlone ? Outcome.LeftAlone : Outcome.Pending);
        if (progress.outcome() == Outcome.Done && hooks != null && hooks.stage() != HookStage.Done) {
            return of(Outcome.Waiting, "waiting for its hooks");
        }
        if (progress.outcome() == Outcome.Done
                && components.stream().anyMatch(one -> RolloutStatus.leavesSitesBehind(view, key, one.component()))) {
            return of(
                    Outcome.Done,
                    Stream.concat(
                                    progress.sentences().stream(),
                                    RolloutStatus.of(view, key).map(done -> "roll-out: " + done.describe()).stream())
                            .toList());
        }
        return rollout.filter(any -> progress.outcome() == Outcome.Waiting || progress.outcome() == Outcome.Done)
                .map(progress::during)
                .orElse(progress);
    }

    /** Returns this progress while the waves of a roll-out go on. */
    private OperationProgress during(RolloutStatus rollout) {
        String advice = help == null
                ? null
                : help + StartFailureHints.consequence(rollout).map(" "::concat).orElse("");
        return new OperationProgress(
                Outcome.Waiting,
                Stream.concat(
                                Stream.of("roll-out: " + rollout.describe()),
                                outcome == Outcome.Done ? Stream.empty() : sentences.stream())
                        .toList(),
                rollout.command() == null ? advice : "To go on now: " + rollout.command());
    }

    private static OperationProgress ofComponents(
            FederationView view, List<ComponentStatus> components, Outcome ifPending) {
        List<String> pending = components.stream()
                .filter(c -> c.state() == AppState.Pending
                        && (c.data() == null || !c.data().awaitsRetry(c.waitsFor())))
                .map(OperationProgress::pending)
                .toList();
        if (!pending.isEmpty()) {
            return of(ifPending, pending);
        }
        List<String> open =
                components.stream().flatMap(c -> awaited(view, c).stream()).toList();
        if (!open.isEmpty()) {
            return new OperationProgress(Outcome.Waiting, open, StartFailureHints.advice(components));
        }
        boolean partial = components.stream().anyMatch(c -> c.state() == AppState.Partial);
        return of(
                partial ? ifPending : Outcome.Done,
                components.stream()
                        .map(c -> c.component() + " " + result(c) + nothingAdopted(c))
                        .toList());
    }

    /** Returns what a component has yet to do; empty = it serves the newest version where it should. */
    private static Optional<String> awaited(FederationView view, ComponentStatus component) {
        ComponentDataStatus data = component.data();
        if (data != null && data.moves() && component.state() != AppState.Stalled) {
            return Optional.of(component.component() + " " + data.describeProgress(view));
        }
        if (component.state() == AppState.Pending) {
            return Optional.of(pending(component));
        }
        if (!List.of(AppState.Serving, AppState.Retiring, AppState.Scheduled, AppState.Partial)
                        .contains(component.state())
                && !RolloutStatus.leavesSitesBehind(view, component.application(), component.component())) {
            return Optional.of(line(component));
        }
        return Optional.ofNullable(data)
                .filter(any -> ComponentDataStatus.awaitsMove(view, component))
                .map(due -> component.component() + " " + due.describeWait());
    }

    private static String result(ComponentStatus component) {
        if (component.state() == AppState.Scheduled) {
            return String.valueOf(component.why());
        }
        SpreadStatus spread = component.spread();
        if (spread == null) {
            return component.finished() ? "has done its work" : "serves on " + component.cluster();
        }
        return spread.sites() || component.state() == AppState.Partial
                ? SlotSentences.serving(spread, component.slots())
                : "serves on " + String.join(", ", spread.clusters());
    }

    private static String nothingAdopted(ComponentStatus component) {
        boolean none = component.copies().stream().anyMatch(copy -> Command.NOTHING_ADOPTED.equals(copy.code()));
        return none
                ? ", and took over nothing: none of its objects existed there. If they run in another cluster, name it with --cluster, or under placement.clusterAffinity.clusterNames."
                : "";
    }

    /**
     * Prefixes the reason why a component is Pending with the component's name, unless the reason already starts with
     * that name.
     */
    private static String pending(ComponentStatus component) {
        String why = DisplayFormatter.plain(String.valueOf(component.pending()));
        return DisplayFormatter.about(component.component(), why);
    }

    private static String line(ComponentStatus component) {
        SpreadStatus spread = component.spread();
        if (spread != null && spread.sites()) {
            return component.component() + " " + SlotSentences.serving(spread, component.slots())
                    + SlotSentences.failing(component.slots())
                            .map(clause -> "; it " + clause)
                            .orElse("");
        }
        if (component.copies().isEmpty()) {
            return component.component() + " " + component.state();
        }
        return component.component() + " "
                + component.abridged(Optional.empty()).copies().stream()
                        .map(c -> c.label() + " on " + c.cluster() + " (" + c.progress() + ")")
                        .collect(Collectors.joining(", "));
    }

    /** Returns the progress of a delete at an offset of the {@code specs} topic. */
    public static OperationProgress ofDelete(FederationView view, AppKey key, long offset) {
        ChangeVerdict verdict = ChangeVerdict.of(view, key, offset, Wish::deleted);
        Optional<DeadLetter> refused = Optional.ofNullable(verdict.refusal());
        if (refused.filter(deadLetter -> List.of(ErrorCodes.GENERATION_CONFLICT, ErrorCodes.APPLICATION_OWNED)
                        .contains(deadLetter.code()))
                .isPresent()) {
            return of(Outcome.Refused, refused.get().problems());
        }
        if (refused.isPresent()) {
            return of(
                    Outcome.Refused,
                    "The deletion was refused, because Streams does not know --orphan. Upgrade Streams first.");
        }
        Wish wish = verdict.wish();
        if (wish == null || verdict.outcome() == ChangeVerdict.Outcome.Waiting) {
            return of(Outcome.Waiting, "waiting for the delete at offset " + offset + " to be accepted");
        }
        if (!wish.deleted()) {
            return of(
                    Outcome.Refused,
                    "The application was published again meanwhile, by the record at offset " + wish.generation()
                            + ".");
        }
        List<ComponentStatus> left = ComponentStatus.of(view, key);
        Optional<Decision> decision = view.decisionState().decision(key);
        if (left.isEmpty()) {
            return of(
                    Outcome.Done,
                    wish.orphan()
                            ? "its objects run on, and are no longer managed"
                            : "nothing is left that QONNECT manages");
        }
        boolean allLost = decision.isPresent()
                && decision.get().deleted()
                && decision.get().copies().stream()
                        .allMatch(c -> c.state() == CopyState.Retired && !isReady(view, c.cluster()));
        return allLost
                ? of(Outcome.OpenOnLostCluster, blockedRemovals(view, key))
                : new OperationProgress(
                        Outcome.Waiting,
                        List.of(left.stream().map(OperationProgress::line).collect(Collectors.joining("; "))),
                        help(left));
    }

    /** Returns the advice for objects that a finalizer blocks; null = there are none. */
    private static @Nullable String help(List<ComponentStatus> components) {
        return components.stream().flatMap(c -> c.copies().stream()).anyMatch(CopyStatus::blockedByFinalizer)
                ? FINALIZER_HELP
                : null;
    }

    /** Returns a sentence for each copy that cannot be removed now because its cluster is not ready. The sites of a component share one. */
    public static List<String> blockedRemovals(FederationView view, AppKey key) {
        Map<String, List<Copy>> groups = view.decisionState().decision(key).stream()
                .flatMap(d -> d.copies().stream())
                .filter(c -> !isReady(view, c.cluster()))
                .collect(Collectors.groupingBy(
                        c -> c.component() + (c.slot().isSite() ? "" : "/" + c.cluster()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return groups.values().stream()
                .map(copies -> copies.get(0).component() + " on "
                        + ClusterNameList.of(copies.stream().map(Copy::cluster).toList()) + " stays open: "
                        + whyOpen(view, copies))
                .toList();
    }

    private static String whyOpen(FederationView view, List<Copy> copies) {
        return copies.stream()
                .flatMap(copy -> ComponentStatus.awaitedForget(view, copy).stream())
                .findFirst()
                .map(clause -> clause + ".")
                .orElse(
                        copies.size() == 1
                                ? "the cluster is not ready; it is removed there as soon as its agent can."
                                : "the clusters are not ready; it is removed there as soon as their agents can.");
    }

    private static boolean isReady(FederationView view, String cluster) {
        var profile = view.profiles().get(cluster);
        return profile != null && profile.ready();
    }
}
