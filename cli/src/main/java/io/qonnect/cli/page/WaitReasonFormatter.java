package io.qonnect.cli.page;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.reason.WaitAdvisor;
import io.qonnect.client.status.calls.ServiceCallLister;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.ComponentStatus.CopyStatus;
import io.qonnect.client.status.component.RolloutStatus;
import io.qonnect.client.status.component.SlotSentences;
import io.qonnect.client.status.component.SpreadStatus;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.ComponentScores;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists what an application waits for, and what the user can change to end the wait. */
final class WaitReasonFormatter {

    private static final int MAX_SITES = 3;

    private final FederationView view;
    private final AppKey application;
    private final SuggestedCommandFormatter commands;

    private WaitReasonFormatter(FederationView view, AppKey application, SuggestedCommandFormatter commands) {
        this.view = view;
        this.application = application;
        this.commands = commands;
    }

    /**
     * Returns one sentence per line; empty = the application waits for nothing. An indented sentence explains the
     * sentence above it.
     */
    static List<String> lines(FederationView view, AppKey application, SuggestedCommandFormatter commands) {
        WaitReasonFormatter waits = new WaitReasonFormatter(view, application, commands);
        List<String> lines = new ArrayList<>();
        List<ComponentStatus> components = ComponentStatus.of(view, application);
        if (components.stream().anyMatch(c -> c.state() == AppState.Accepted)) {
            lines.add("The lead, which has not decided on generation "
                    + components.get(0).generation() + " yet.");
        }
        view.decisionState()
                .decision(application)
                .filter(decision -> decision.pause() != null)
                .ifPresent(paused -> lines.add(
                        "The end of its pause: " + commands.of("unpause " + DisplayFormatter.app(application))));
        RolloutStatus.of(view, application)
                .filter(rollout -> rollout.state() != Rollout.State.Complete && !rollout.paused())
                .ifPresent(rollout -> lines.add(
                        rollout.isStalled()
                                ? "A corrected version, or another try: "
                                        + commands.of("resume " + DisplayFormatter.app(application))
                                : "Wave " + rollout.wave() + " of " + rollout.waves() + " to pass."));
        components.forEach(c -> lines.addAll(waits.of(c)));
        lines.addAll(ServiceCallLister.obstacles(view, application));
        if (components.stream().flatMap(c -> c.copies().stream()).anyMatch(CopyStatus::blockedByFinalizer)) {
            lines.add("  " + OperationProgress.FINALIZER_HELP);
        }
        return lines;
    }

    private List<String> of(ComponentStatus component) {
        List<String> lines = new ArrayList<>();
        String pending = component.pending();
        if (pending != null) {
            lines.add(DisplayFormatter.about(component.component(), DisplayFormatter.plain(pending)));
            changes(component.component()).forEach(c -> lines.add("  " + c));
        }
        ComponentDataStatus data = component.data();
        if (data != null && data.move() != null) {
            lines.add("The move of " + component.component() + " with its data to "
                    + data.move().destination() + ".");
        } else if (data != null && data.queued()) {
            lines.add("The turn of " + component.component() + " to move with its data.");
        }
        SpreadStatus spread = component.spread();
        if (spread != null && component.state() == AppState.Partial) {
            lines.add(component.component() + " " + SlotSentences.serving(spread, component.slots()) + ".");
            changes(component.component()).forEach(c -> lines.add("  " + c));
        }
        for (CopyStatus copy : awaitedCopies(component)) {
            copy(component.component(), copy).ifPresent(lines::add);
            copy.undoneWork()
                    .forEach(note -> lines.add(component.component() + " in " + copy.cluster()
                            + " does not do its work: " + DisplayFormatter.plain(note.message())));
        }
        return lines;
    }

    /** Returns the copies that may be waited for. Of sites, these are the first few that are online; the section on spread counts all. */
    private List<CopyStatus> awaitedCopies(ComponentStatus component) {
        return !component.hasSites()
                ? component.abridged(Optional.empty()).copies()
                : component.copies().stream()
                        .filter(copy -> !view.isOffline(copy.cluster())
                                && (copy.state() != CopyState.Serving
                                        || copy.seen() != CopyCondition.Available
                                        || !copy.undoneWork().isEmpty()))
                        .limit(MAX_SITES)
                        .toList();
    }

    private Optional<String> copy(String component, CopyStatus copy) {
        String where = component + " in " + copy.cluster();
        return switch (copy.state()) {
            case Preparing ->
                Optional.of(
                        copy.seen() == CopyCondition.Available
                                ? where + " to take over: " + reason(component, copy) + "."
                                : where + " to become Available (" + copy.progress() + ").");
            case Stranded ->
                Optional.of(where + " is out of reach: its replacement to serve, or its cluster to return.");
            case Draining -> Optional.of(where + " to finish what it still serves" + issueSuffix(copy) + ".");
            case Retired ->
                copy.role() != null
                        ? Optional.of(where + " to finish with its PVCs (" + copy.role() + ")" + issueSuffix(copy)
                                        + ".")
                                .filter(any -> !copy.issue().isEmpty() || !isReady(copy))
                        : Optional.of(where + " to be removed there"
                                + (isReady(copy) ? issueSuffix(copy) + "." : ", as soon as its agent can."));
            case Serving -> serving(where, copy);
            case UNKNOWN -> Optional.empty();
        };
    }

    /**
     * Returns the leader's reason why a component that is already available in its new cluster has not taken over there
     * yet.
     */
    private String reason(String component, CopyStatus copy) {
        return view.decisionState()
                .decision(application)
                .map(decision -> decision.copy(component, copy.cluster()))
                .map(decided -> DisplayFormatter.plain(decided.reason()))
                .orElse(copy.progress());
    }

    private static String issueSuffix(CopyStatus copy) {
        String problem = copy.issue();
        return problem.isEmpty() ? "" : ": " + problem;
    }

    private static Optional<String> serving(String where, CopyStatus copy) {
        if (copy.seen() == CopyCondition.Available) {
            return Optional.empty();
        }
        String ready = " (" + copy.progress() + ").";
        return Optional.of(
                copy.failed()
                        ? where + " is " + copy.seen() + ": to become Available again" + ready
                        : where + " to be confirmed as Available by its agent" + ready);
    }

    private boolean isReady(CopyStatus copy) {
        var profile = view.profiles().get(copy.cluster());
        return profile != null && profile.ready();
    }

    /**
     * Returns what the user can change so that a Pending component is placed. Usually these are the reasons for which clusters are rejected, each with the change that would end it.
     */
    private List<String> changes(String component) {
        Decision decision = view.decisionState().decision(application).orElseThrow();
        PendingComponent pending = decision.pending(component);
        if (pending == null) {
            return List.of();
        }
        WaitAdvisor advisor = new WaitAdvisor(decision, pending, view.sheet(application), commands);
        Optional<ComponentScores> scores = view.sheet(application)
                .flatMap(sheet -> sheet.component(component))
                .filter(any -> pending.mainReason().isEmpty());
        List<String> lines = new ArrayList<>();
        // the score sheet lacks the reasons that only the lead knows
        if (scores.filter(known ->
                        known.reasons().containsKey(advisor.mainRejection().code()))
                .isEmpty()) {
            lines.add(advisor.reason().remedy());
        }
        scores.ifPresent(known -> lines.addAll(RejectionGroupFormatter.lines(
                known, kind -> " " + advisor.of(kind).remedy())));
        return lines;
    }
}
