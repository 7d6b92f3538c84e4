package io.qonnect.client.changes.operation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.status.explain.MoveByHandExplainer;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.qos.filter.ClusterFilterChain;
import io.qonnect.qos.filter.Feasibility;
import io.qonnect.qos.filter.FilterInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operator's choice of a component's cluster, or the end of that choice. The choice is a preference and not a limit:
 * the component fails over and is drained as any other, and returns afterwards.
 *
 * @param cluster null = the component is handed back
 */
public record MoveByHand(
        AppKey application, String component, @Nullable String cluster) implements ApplicationOperation {
    @Override
    public ApplicationChange change(ChangeContext context) {
        ApplicationSpec moved = applyTo(context.written(application));
        return context.replaceNewest(application, moved, moved.qos().weights());
    }

    /** Whether this hands back a component that was not moved by hand. */
    public boolean changesNothing(ChangeContext context) {
        ApplicationSpec before = context.written(application);
        return cluster == null && applyTo(before).equals(before);
    }

    /** Makes the dry run, and fails unless the lead would choose the cluster now. */
    public VersionPreview preview(ChangeContext context) {
        VersionPreview preview = VersionPreview.of(context, predict(context));
        requirePossible(context.viewForDryRun(), preview.wish().wanted().orElseThrow(), preview.outlook());
        return preview;
    }

    @Override
    public Plan<CheckedChange> plan(ChangeContext context) {
        List<Warning> warnings = new ArrayList<>();
        if (cluster != null) {
            warnings.addAll(sideEffects(
                    context.viewForDryRun(), preview(context).outlook().places()));
            String arguments = MoveByHandExplainer.handBackArguments(application, component);
            String handBack = context.commands().of(arguments);
            warnings.add(WarningCode.MOVED_BY_HAND.of(component, cluster, handBack));
        }
        refuseOwned(context);
        Plan<CheckedChange> version = ApplicationOperation.super.plan(context);
        warnings.addAll(version.warnings());
        return new Plan<>(version.change(), warnings);
    }

    private List<Warning> sideEffects(FederationView view, List<DryRunResult.Place> places) {
        List<Warning> warnings = new ArrayList<>();
        long copies = places.stream()
                .filter(place -> place.component().equals(component))
                .count();
        for (DryRunResult.Place place : places) {
            if (place.now() == null || place.now().equals(place.then())) {
                continue;
            }
            boolean isOwn = place.component().equals(component);
            if (isOwn && copies > 1) {
                warnings.add(WarningCode.ONE_COPY_MOVES.of(place.now(), component));
            } else if (!isOwn && place.then() != null) {
                warnings.add(WarningCode.MOVES_TOO.of(place.component(), place.now(), place.then()));
            }
        }
        ComponentDataStatus.of(view, application.component(component))
                .filter(data -> !data.home().equals(cluster))
                .ifPresent(data -> warnings.add(WarningCode.MOVES_WITH_DATA.of(component, data.describeCost())));
        return warnings;
    }

    /** Fails for an application that a hub owns, with the command that makes the same move in that hub. */
    private void refuseOwned(ChangeContext context) {
        Wish wish = context.applications().wishes().get(application);
        if (wish != null
                && !wish.deleted()
                && wish.owner() != null
                && !context.headers().takeOver()) {
            String why = DisplayFormatter.app(application) + " belongs to its Application resource in "
                    + DisplayFormatter.plain(wish.owner()) + ", so nothing was changed. Run this against that hub:";
            String command =
                    MoveByHandExplainer.annotateCommand(application, component, cluster == null ? "-" : "=" + cluster);
            throw RequestFailed.notAccepted(
                    ChangeRefusal.withCode(List.of(why, "  " + command), ErrorCodes.APPLICATION_OWNED));
        }
    }

    /** Returns the version that makes this change and no other. */
    public ApplicationSpec applyTo(ApplicationSpec spec) {
        ComponentSpec moved = spec.component(component)
                .orElseThrow(() -> RequestFailed.notAccepted("There is no component " + SafeText.quoted(component)
                        + " in " + DisplayFormatter.app(application) + ". It has "
                        + String.join(
                                ", ",
                                spec.components().stream()
                                        .map(ComponentSpec::name)
                                        .toList()) + "."));
        if (EntrySplitter.isSplitOff(moved)) {
            throw RequestFailed.notAccepted(
                    component
                            + " is the entry of another component, and its place follows from the field entry of that component. Nothing was changed.");
        }
        if (cluster != null && moved.runsAtAllSites()) {
            throw RequestFailed.notAccepted(
                    component
                            + " runs at every site that its tier and clusterAffinity allow, so it cannot be moved. Change those instead, or drain a site. Nothing was changed.");
        }
        Map<String, String> moves = new TreeMap<>(spec.movesByHand());
        moves.compute(component, (name, before) -> cluster);
        return spec.withMovesByHand(moves);
    }

    /**
     * Fails with the reason unless the lead would choose the cluster now.
     *
     * @param admitted the version as Intake would accept it, within the clusters of its tenant
     * @param outlook the dry run of that version
     */
    public void requirePossible(FederationView view, ApplicationSpec admitted, DryRunResult outlook) {
        List<DryRunResult.Place> places = outlook.places().stream()
                .filter(one -> one.component().equals(component))
                .toList();
        if (cluster == null) {
            return;
        }
        ClusterProfile profile = view.profiles().get(cluster);
        if (profile == null) {
            throw RequestFailed.notAccepted(
                    view.clusters().containsKey(cluster)
                            ? cluster + " has joined, but its agent has reported nothing yet. Nothing was changed."
                            : "There is no cluster " + SafeText.quoted(cluster) + ". To list them: "
                                    + SuggestedCommandFormatter.programName() + " get clusters");
        }
        Optional<String> rejection =
                rejection(view, admitted, profile, places.stream().anyMatch(place -> cluster.equals(place.now())));
        if (rejection.isPresent() || places.stream().noneMatch(place -> cluster.equals(place.then()))) {
            List<String> sentences =
                    new ArrayList<>(List.of(component + " cannot move to " + cluster + ", so nothing was changed:"));
            rejection
                    .map(List::of)
                    .or(() -> tooLongPause(view, admitted))
                    .orElseGet(() -> reasonsOfLead(outlook))
                    .forEach(reason -> sentences.add("  " + reason));
            throw RequestFailed.notAccepted(sentences);
        }
    }

    /** Returns why the filters reject the cluster. A score sheet cannot tell, because it lists only some of the rejected clusters. */
    private Optional<String> rejection(
            FederationView view, ApplicationSpec admitted, ClusterProfile profile, boolean runsThere) {
        List<String> allowed = TenantLimitPredictor.tenant(view, application.namespace())
                .map(Tenant::clusters)
                .orElse(List.of());
        if (!allowed.isEmpty() && !allowed.contains(profile.cluster())) {
            return Optional.of("The tenant of the namespace " + application.namespace() + " may use only "
                    + String.join(", ", allowed) + ".");
        }
        FilterInput input =
                FilterInput.of(admitted.component(component).orElseThrow(), admitted.qos(), profile, runsThere);
        if (ClusterFilterChain.check(input).feasibility() instanceof Feasibility.Infeasible no) {
            return Optional.of(no.text());
        }
        // a profile stays ready for longer than the lead waits for heartbeats
        return view.silences().isLost(profile.cluster())
                ? Optional.of(profile.cluster() + " is lost.")
                : Optional.empty();
    }

    private Optional<List<String>> tooLongPause(FederationView view, ApplicationSpec admitted) {
        return admitted.component(component)
                .map(ComponentSpec::data)
                .flatMap(settings -> ComponentDataStatus.of(view, application.component(component))
                        .filter(data -> data.predictedPauseSeconds() > settings.maxPauseSeconds())
                        .map(data -> List.of("Its maxPause of " + settings.maxPauseSeconds()
                                + " s is too short for its data (" + data.describeCost() + ").")));
    }

    private List<String> reasonsOfLead(DryRunResult outlook) {
        return outlook.explanation().components().stream()
                .filter(one -> one.component().equals(component))
                .flatMap(one -> Stream.concat(
                        one.why().stream(),
                        one.slots().stream()
                                .flatMap(slot ->
                                        slot.why().stream().limit(1).map(why -> "Slot " + slot.slot() + ": " + why))))
                .toList();
    }

    /** Returns the progress of this change, given that of its version. A version is done wherever its components serve, but a move only in its cluster. */
    @Override
    public OperationProgress progress(FederationView view, OperationProgress ofVersion) {
        Optional<ApplicationSpec> inForce = CurrentSpec.of(application, view.wishes());
        boolean accepted = inForce.filter(
                        spec -> Objects.equals(spec.movesByHand().get(component), cluster))
                .isPresent();
        if (ofVersion.outcome() == OperationProgress.Outcome.Waiting && !accepted) {
            return new OperationProgress(
                    ofVersion.outcome(),
                    ofVersion.sentences(),
                    "Check that Streams runs. An earlier release of Streams ignores moves by hand: upgrade it, and run the command again.");
        }
        if (ofVersion.outcome() != OperationProgress.Outcome.Done) {
            return ofVersion;
        }
        if (!accepted) {
            return OperationProgress.of(
                    OperationProgress.Outcome.Refused,
                    List.of("A later change of " + DisplayFormatter.app(application) + " has replaced this one."));
        }
        List<String> chosen = MoveByHandExplainer.chosenClusters(view, application, component);
        ComponentDataStatus data =
                ComponentDataStatus.of(view, application.component(component)).orElse(null);
        if (data != null && cluster != null && !chosen.contains(cluster)) {
            // the choice changes only when the data has arrived
            String failure = data.failure();
            return failure == null
                    ? OperationProgress.of(
                            OperationProgress.Outcome.Waiting, List.of(component + " " + data.describeWait()))
                    : OperationProgress.of(
                            data.awaitsRetry(null)
                                    ? OperationProgress.Outcome.Waiting
                                    : data.needsResume()
                                            ? OperationProgress.Outcome.LeftAlone
                                            : OperationProgress.Outcome.Pending,
                            List.of(failure));
        }
        return cluster == null || chosen.contains(cluster)
                ? ofVersion
                : OperationProgress.of(
                        OperationProgress.Outcome.Pending,
                        List.of(component + " serves on "
                                + (chosen.isEmpty() ? "no cluster" : String.join(", ", chosen)) + ", because " + cluster
                                + " did not take it."));
    }
}
