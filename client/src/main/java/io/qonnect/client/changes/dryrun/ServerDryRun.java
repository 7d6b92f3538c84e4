package io.qonnect.client.changes.dryrun;

import io.qonnect.admission.change.ObjectDeletion;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.changes.dryrun.simulation.DryRunLead;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.calls.UnroutedCallDetector;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.ObjectReplacement;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.SecretSealer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Shows what publishing an application would change. Reads the same topics as the lead and decides locally by the same
 * rules; writes nothing and puts no load on the lead.
 */
public final class ServerDryRun {
    private final DryRunSnapshot state;
    private final DryRunInput dryRunInput;

    /**
     * The result of a dry run.
     *
     * @param outlook where the components would go, and why
     * @param replacements objects that would be deleted and created again in place, and the consequences; one sentence
     *     each
     * @param unlinked Service calls that QONNECT does not route between clusters; one sentence each
     * @param uncheckedKinds a sentence on custom kinds of which it is not known where they are served
     */
    public record Result(
            DryRunResult outlook,
            List<String> replacements,
            List<Warning> unlinked,
            Optional<Warning> uncheckedKinds) {}

    public ServerDryRun(DryRunSnapshot state) {
        this.state = state;
        this.dryRunInput = state.situation();
    }

    /**
     * Predicts where the components would run if a version were published now, and which Kubernetes objects would
     * be deleted or recreated.
     *
     * @param admitted the version as Intake would accept it
     * @param givers the new versions of the applications from which it takes objects
     * @throws RequestFailed when no decision is possible
     */
    public Result run(Wish admitted, List<Wish> givers) {
        state.requireUsable();
        AppKey application = admitted.application();
        ApplicationSpec wanted = admitted.wanted().orElseThrow();
        DryRunInput input = dryRunInput;
        for (Wish giver : givers) {
            input = input.with(giver);
        }
        Optional<Decision> before = Optional.ofNullable(input.decisions().get(application));
        DryRunLead.PlannedDecision after = new DryRunLead(input, Instant.now())
                .decide(input.accepted(application, wanted).withTransfers(admitted.transfersOrNone()))
                .orElseThrow(() -> RequestFailed.notAccepted("The lead cannot decide on this application spec now."));
        DryRunResult result = DryRunResult.of(before, after, Optional.of(wanted), input.clusters());
        Optional<ApplicationSpec> inForce = CurrentSpec.of(application, dryRunInput.wishes());
        BiPredicate<ComponentSpec, ComponentSpec> shareCluster = (old, next) -> before.isPresent()
                && !Collections.disjoint(clusters(before.get(), old), clusters(after.decision(), next));
        return new Result(
                withLosses(
                        inForce.map(spec -> result.withRemovals(spec, wanted)).orElse(result), givers),
                inForce.map(spec -> replacements(spec, wanted, shareCluster)).orElse(List.of()),
                UnroutedCallDetector.unlinked(application, wanted, input.wishes()),
                uncheckedKinds(wanted, input.clusters().values()));
    }

    /** Adds what the givers lose without handing it over. */
    private DryRunResult withLosses(DryRunResult result, List<Wish> givers) {
        List<ObjectDeletion> deletions = new ArrayList<>(result.deletions());
        givers.forEach(giver -> CurrentSpec.of(giver.application(), dryRunInput.wishes())
                .ifPresent(before -> deletions.addAll(0, ObjectDeletion.ofGiver(before, giver))));
        return new DryRunResult(
                result.application(),
                result.places(),
                result.explanation(),
                deletions,
                result.endedCalls(),
                result.waves());
    }

    /**
     * Returns a note that lists the custom kinds in the spec, if the agent of some cluster does not report which kinds
     * it serves. The dry run takes such a cluster to serve them.
     */
    static Optional<Warning> uncheckedKinds(ApplicationSpec wanted, Collection<ClusterRecords> clusters) {
        if (clusters.stream()
                .allMatch(cluster ->
                        cluster.reports().stream().anyMatch(one -> one.report().api() != null))) {
            return Optional.empty();
        }
        Set<String> kinds = new TreeSet<>();
        wanted.components().stream()
                .flatMap(component -> component.manifests().stream())
                .filter(object -> object.path("apiVersion").asText().matches("[^/]+\\.[^/]+/.*")
                        && !object.path("apiVersion").asText().contains(".k8s.io/"))
                .forEach(object -> kinds.add(object.path("kind").asText()));
        return kinds.isEmpty() ? Optional.empty() : Optional.of(WarningCode.KINDS_NOT_CHECKED.of(kinds));
    }

    /**
     * Returns a sentence for each object that would be deleted and created again in place.
     *
     * @param shareCluster tests whether a component of the new wish would run in a cluster where a component of the
     *     current version runs now
     */
    private static List<String> replacements(
            ApplicationSpec inForce, ApplicationSpec wanted, BiPredicate<ComponentSpec, ComponentSpec> shareCluster) {
        List<String> sentences = new ArrayList<>();
        for (ComponentSpec component : wanted.components()) {
            boolean claims = ObjectReplacement.claimsVolumes(component.manifests());
            inForce.components().stream()
                    .filter(old -> shareCluster.test(old, component))
                    .flatMap(old -> old.manifests().stream())
                    .forEach(old -> component.manifests().stream()
                            .filter(object -> ObjectIds.of(old).equals(ObjectIds.of(object)))
                            .flatMap(object -> ObjectReplacement.of(
                                    SecretSealer.withoutCiphertext(old),
                                    SecretSealer.withoutCiphertext(object),
                                    ObjectReplacement.mustNotOverlap(
                                            object.path("kind").asText(), wanted.isExclusive(), claims))
                                    .stream())
                            .forEach(replacement -> sentences.add(replacement.sentence())));
        }
        return sentences;
    }

    private static List<String> clusters(Decision decision, ComponentSpec component) {
        return decision.copiesOf(component.name()).stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .map(Copy::cluster)
                .toList();
    }
}
