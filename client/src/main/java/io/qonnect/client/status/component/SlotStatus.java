package io.qonnect.client.status.component;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Silence;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.status.ReportedCopy;
import io.qonnect.planner.status.SlotProgress;
import io.qonnect.planner.status.SlotState;
import io.qonnect.planner.status.SpreadProgress;
import io.qonnect.qos.explain.PlacementExplainer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The status of one slot of a spread component: a site, or one of its numbered places.
 *
 * @param slot the number of the slot, from 1, or {@code @} with the name of the site
 * @param cluster the cluster of the copy that the state is about; null = a numbered slot has no copy
 * @param generation the version that the cluster last reported; null = it has reported no copy
 * @param wantedGeneration the version that the copy is to run; null = there is no copy
 * @param ready ready and wanted pods as last reported, such as {@code 1/1}; {@code -} = nothing is reported
 * @param movingTo the cluster in which the copy's successor starts; null = the slot does not move
 * @param since since when the slot is offline or fails; null = it does neither, or the time is not known
 * @param reason why the slot does not serve as it should, or why its cluster was chosen; null = there is nothing to say
 * @param labelValue the value that the cluster has for the label {@code across}; null = there is none
 */
public record SlotStatus(
        String slot,
        SlotState state,
        @Nullable String cluster,
        @Nullable Long generation,
        @Nullable Long wantedGeneration,
        String ready,
        @Nullable String movingTo,
        @Nullable Instant since,
        @Nullable String reason,
        @Nullable String labelValue) {

    /** Returns the slots of a component, those that need attention first. */
    static List<SlotStatus> of(
            FederationView view, ComponentKey key, SpreadProgress progress, @Nullable String across) {
        return progress.slots().stream()
                .map(slot -> of(view, key, slot, across))
                .sorted(Comparator.comparing(SlotStatus::state))
                .toList();
    }

    /** Whether the slot is a site, rather than a numbered place. */
    @JsonIgnore
    public boolean isSite() {
        return slot.startsWith("@");
    }

    /** Returns the name that users see for a slot. */
    public static String nameOf(Slot slot) {
        return Objects.requireNonNullElse(slot.id(), "1");
    }

    private static SlotStatus of(FederationView view, ComponentKey key, SlotProgress slot, @Nullable String across) {
        Optional<Copy> copy = Optional.ofNullable(slot.copy())
                .map(ReportedCopy::copy)
                .filter(any -> slot.state() != SlotState.Pending);
        Optional<String> cluster = copy.map(Copy::cluster);
        Optional<ComponentReport> report = cluster.flatMap(name -> view.report(name, key));
        Optional<Instant> since = switch (slot.state()) {
            case Offline -> cluster.flatMap(view.silences()::of).map(Silence::since);
            case Failing -> cluster.flatMap(name -> view.healthChanges().since(name, key));
            default -> Optional.empty();
        };
        return new SlotStatus(
                nameOf(slot.slot()),
                slot.state(),
                cluster.orElse(slot.slot().site()),
                ReportedCopy.generationIn(report.orElse(null)),
                copy.map(Copy::generation).orElse(null),
                report.map(last -> last.readyReplicas() + "/" + last.wantedReplicas())
                        .orElse("-"),
                slot.copies().stream()
                        .map(ReportedCopy::copy)
                        .filter(other ->
                                other.state() == CopyState.Preparing && !cluster.equals(Optional.of(other.cluster())))
                        .map(Copy::cluster)
                        .findFirst()
                        .orElse(null),
                since.orElse(null),
                reason(view, key, slot).orElse(null),
                across == null
                        ? null
                        : cluster.flatMap(name -> label(view, name, across)).orElse(null));
    }

    private static Optional<String> reason(FederationView view, ComponentKey key, SlotProgress slot) {
        PendingComponent pending = slot.pending();
        if (pending != null) {
            return Optional.of(
                    pending.slot().isSite()
                            ? DisplayFormatter.clause(pending.message())
                            : WaitExplainer.whyPending(pending));
        }
        ReportedCopy copy = slot.copy();
        if (copy == null) {
            return Optional.empty();
        }
        Optional<String> message = Optional.ofNullable(copy.report()).flatMap(WaitExplainer::agentMessage);
        String cluster = copy.copy().cluster();
        return switch (slot.state()) {
            case Offline ->
                Optional.of(view.silences()
                        .of(cluster)
                        .map(silence -> silence.describe(cluster))
                        .orElse(cluster + " does not report"));
            case Failing -> message.or(() -> Optional.of("no pod is ready"));
            case Leaving ->
                whyNoMatch(view, key, copy.copy())
                        .or(() -> Optional.of(copy.copy().reason()))
                        .filter(text -> !text.isBlank());
            case Starting, Pending -> message;
            case Serving ->
                slot.slot().isSite()
                        ? message.or(() -> whyNoMatch(view, key, copy.copy()))
                        : message.or(() -> view.decisionState()
                                .decision(key.application())
                                .map(decision -> decision.choice(slot.slot()))
                                .flatMap(PlacementExplainer::firstReason));
        };
    }

    /** Says why a site has a copy although it does not match the newest version. */
    private static Optional<String> whyNoMatch(FederationView view, ComponentKey key, Copy copy) {
        return view.decisionState()
                .decision(key.application())
                .map(Decision::rollout)
                .filter(rollout -> copy.state().runs()
                        && rollout.leavingSites(key.component()).contains(copy.cluster()))
                .map(rollout -> "no site of generation " + rollout.generation() + ", whose roll-out removes the copy")
                .or(() -> copy.lostLabels().stream().findFirst().map(label -> "its nodes no longer share " + label));
    }

    /** Returns a label that was declared for a cluster, or else one that the cluster reports itself. */
    private static Optional<String> label(FederationView view, String cluster, String key) {
        return Optional.ofNullable(view.clusters().get(cluster))
                .map(registration -> registration.labels().get(key))
                .or(() -> Optional.ofNullable(view.profiles().get(cluster))
                        .map(profile -> profile.labels().get(key)));
    }
}
