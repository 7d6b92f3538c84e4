package io.qonnect.cli.page;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.AppState;
import io.qonnect.client.view.ComponentStatus;
import io.qonnect.client.view.ComponentStatus.CopyStatus;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.HoldKind;
import io.qonnect.client.view.OperationProgress;
import io.qonnect.client.view.PlacementBlockers;
import io.qonnect.client.view.ServiceCallLister;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.qos.filter.RejectionCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists what an application waits for, and what the user can change to end the wait. */
final class WaitReasonFormatter {
    private static final int MAX_REJECTIONS = 3;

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
            lines.add(component.component() + " is Pending: " + DisplayFormatter.plain(pending));
            changes(component.component()).forEach(c -> lines.add("  " + c));
        }
        for (CopyStatus copy : component.copies()) {
            copy(component.component(), copy).ifPresent(lines::add);
            copy.undoneWork()
                    .forEach(note -> lines.add(component.component() + " in " + copy.cluster()
                            + " does not do its work: " + DisplayFormatter.plain(note.message())));
        }
        return lines;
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
                Optional.of(where + " to be removed there"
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
     * Returns what the user can change so that a Pending component is placed. Usually these are the clusters that
     * nearly fit, each with the change that would make it fit.
     */
    private List<String> changes(String component) {
        List<PendingComponent> pending = view.decisionState().decision(application).stream()
                .flatMap(d -> d.pending().stream())
                .filter(p -> p.component().equals(component))
                .toList();
        if (pending.stream()
                .anyMatch(p -> PlacementBlockers.awaitsFence(p)
                        || PlacementBlockers.isPinnedByData(p)
                        || PlacementBlockers.withholdsSecrets(p))) {
            return List.of();
        }
        Optional<HoldKind> hold =
                pending.stream().flatMap(p -> HoldKind.of(p).stream()).findFirst();
        if (hold.isPresent()) {
            return List.of(hold.get().remedy(commands, DisplayFormatter.app(application)));
        }
        if (pending.stream().anyMatch(PlacementBlockers::hasExhaustedRetries)) {
            return List.of("To have it tried again: " + commands.of("resume " + DisplayFormatter.app(application)));
        }
        return view.sheet(application).flatMap(s -> s.component(component)).map(ComponentScores::rejections).stream()
                .flatMap(List::stream)
                .limit(MAX_REJECTIONS)
                .map(this::change)
                .toList();
    }

    private String change(ClusterRejection rejection) {
        String cluster = rejection.cluster();
        String remedy = RejectionCode.of(rejection.code())
                .map(code -> remedy(code, cluster))
                .orElse("see what it says");
        return "not " + cluster + ": " + DisplayFormatter.plain(rejection.text()) + " To change that: " + remedy + ".";
    }

    private String remedy(RejectionCode code, String cluster) {
        return switch (code) {
            case TIER_MISMATCH -> "name its tier in the component's tiers";
            case NOT_IN_AFFINITY -> "let the component's clusterAffinity take it";
            case LABEL_NOT_DECLARED ->
                "if the label is true, declare it: " + commands.of("set cluster " + cluster + " label.KEY=VALUE");
            case CORDONED -> commands.of("uncordon " + cluster);
            case NOT_READY -> "its agent and nodes must report that they are ready";
            case INSUFFICIENT_CAPACITY -> "free that much there, or request less";
            case CONSTRAINT_VIOLATED -> "loosen the constraint";
            case VALUE_UNKNOWN ->
                "let it report the value, or declare it: " + commands.of("set cluster " + cluster + " METRIC=VALUE");
            case NOT_REGISTERED -> commands.of("join " + cluster + " --tier TIER");
            default -> "see what it says";
        };
    }
}
