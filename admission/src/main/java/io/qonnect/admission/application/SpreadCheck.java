package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.camel.CamelScheduleDetector;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.SafeText;
import java.util.List;
import java.util.Optional;

/** Refuses what cannot work together with {@code spread} or {@code rollout}. */
final class SpreadCheck {
    private final ValueChecks checks;
    private final List<UnresolvedComponent> drafts;
    private final ApplicationSpec spec;

    SpreadCheck(ValueChecks checks, List<UnresolvedComponent> drafts, ApplicationSpec spec) {
        this.checks = checks;
        this.drafts = drafts;
        this.spec = spec;
    }

    /** Checks an application whose {@code spec} is written at {@code at}. */
    void check(LocatedValue at) {
        if (drafts.stream().noneMatch(draft -> draft.at().field("spread").isPresent())) {
            at.field("rollout")
                    .ifPresent(rollout -> refuse(
                            rollout,
                            "is given, but no component has spread",
                            "waves count the copies of spread components, and all other components change at once",
                            "Remove rollout, or give a component spread"));
        }
        if (!spec.hasSpread()) {
            return;
        }
        ClaimUsage claims = new ClaimUsage(spec);
        for (UnresolvedComponent draft : drafts) {
            draft.name().flatMap(spec::component).ifPresent(component -> {
                checkCalls(draft, component);
                draft.spread().ifPresent(spread -> checkComponent(draft, component, spread, claims));
            });
        }
        new ClusterPlaceholderCheck(checks, drafts, spec).check();
    }

    private void checkComponent(UnresolvedComponent draft, ComponentSpec component, Spread spread, ClaimUsage claims) {
        LocatedValue at = draft.at().field("spread").orElse(draft.at());
        if (spec.isExclusive()) {
            refuse(
                    at,
                    "is given with failover.fencing: Strict",
                    "Strict keeps a component from running in two clusters, which is what spread asks for",
                    "Remove one of the two, or put " + component.name() + " into another application");
        }
        draft.at()
                .field("serviceLevel")
                .ifPresent(level -> refuse(
                        level,
                        "is given with spread",
                        "readings of a service level describe the component as a whole, so they cannot tell which copy should move",
                        "Remove one of the two"));
        checkEntry(draft, component, spread);
        if (spread.clusters() > 1) {
            draft.manifests().forEach(object -> checkClaims(object, claims, spread));
            checkRuns(draft, spread);
        }
        if (!spread.overrides().isEmpty()) {
            whyReplicasAreFixed(component)
                    .ifPresent(why -> refuse(
                            at.field("overrides").orElse(at),
                            "is given, but " + why,
                            "an override sets the component's replicas, which are those of its Deployments and StatefulSets",
                            component.hasOwnReplicas()
                                    ? "Write replicas in the component, or give each workload a component"
                                    : "Remove overrides, or make one component for each size of site"));
        }
        claims.groupOf(component.name()).stream()
                .filter(other -> !other.equals(component.name()))
                .findFirst()
                .ifPresent(other -> refuse(
                        at,
                        "is given, but " + component.name() + " shares a PVC with " + other,
                        "components that share a PVC stay together in the one cluster that has its data",
                        "Put their objects into one component, or give each a PVC of its own"));
    }

    private void checkEntry(UnresolvedComponent draft, ComponentSpec component, Spread spread) {
        draft.at().field("entry").ifPresent(entry -> {
            if (spread.isAll()) {
                refuse(
                        entry,
                        "is given with clusters: All",
                        "entry says what an Ingress or load balancer does in a move, and a site never moves",
                        "Remove entry: each site then has an Ingress or load balancer of its own");
            } else if (component.entry() != null) {
                refuse(
                        entry,
                        "is given with spread in a component without pods",
                        "an entry that stays is in one cluster",
                        "Remove entry to have these objects in several clusters, or remove spread");
            }
        });
    }

    /** Refuses a claim in copies that move, unless it exists outside the application and does not tie pods to a cluster. */
    private void checkClaims(Manifest object, ClaimUsage claims, Spread spread) {
        String why = "with clusters: " + spread.clusters()
                + ", each copy would have data of its own, and would lose it in a move";
        if (object.kind() == ManifestKind.PersistentVolumeClaim
                || !ObjectIds.claimsOf(object.object()).isEmpty()) {
            refuse(
                    object.at(),
                    "is " + object.id()
                            + (object.kind() == ManifestKind.StatefulSet ? ", which has volumeClaimTemplates" : ""),
                    why,
                    "Keep data in a component without spread, use an ephemeral volume for a cache, or write clusters: All for data at each site");
            return;
        }
        // a listed claim is refused where it is listed, or as a shared claim
        ClaimMountFinder.of(object.object()).stream()
                .filter(claim -> spec.pins(claim)
                        && spec.components().stream()
                                .noneMatch(any -> claims.listed(any.name()).contains(claims.asListed(claim))))
                .forEach(
                        claim -> refuse(
                                object.at(),
                                "is " + object.id() + ", which mounts the PVC " + SafeText.plain(claim),
                                why,
                                "If the PVC leads to the same data in every cluster, declare it SameEverywhere under spec.claims; otherwise remove spread"));
    }

    /** Refuses work that each copy would repeat, and that is meant to be done once. */
    private void checkRuns(UnresolvedComponent draft, Spread spread) {
        boolean onlyJobs = draft.manifests().stream().noneMatch(SpreadCheck::mayKeepRunning);
        String why =
                "with clusters: " + spread.clusters() + ", every run would start in " + spread.clusters() + " clusters";
        String fix = "Give it a component without spread, or write clusters: All for a run at each site";
        for (Manifest object : draft.manifests()) {
            if (object.kind() == ManifestKind.CronJob || (spec.ordersHooks() && Hooks.isJob(object.object()))) {
                refuse(object.at(), "is " + object.id(), why, fix);
            } else if (onlyJobs && object.kind() == ManifestKind.Job) {
                refuse(object.at(), "is " + object.id() + ", in a component that runs nothing but Jobs", why, fix);
            } else if (object.kind().isIntegration() && CamelScheduleDetector.runsOnSchedule(object.object())) {
                refuse(
                        object.at(),
                        "is " + object.id() + ", which runs on a schedule",
                        why,
                        fix + ". If each copy is meant to run it, set fallback: true in the trait cron");
            }
        }
    }

    /** Whether an object has pods that do not end, or is a custom resource whose operator may run such pods. */
    static boolean mayKeepRunning(Manifest object) {
        return object.kind().isLongRunning() || object.kind().isIntegration() || object.kind() == ManifestKind.Custom;
    }

    private Optional<String> whyReplicasAreFixed(ComponentSpec component) {
        List<JsonNode> workloads = component.manifests().stream()
                .filter(object -> ManifestKind.of(
                                object.path("apiVersion").asText(),
                                object.path("kind").asText())
                        .filter(ManifestKind::hasReplicas)
                        .isPresent())
                .toList();
        if (workloads.isEmpty()) {
            return component.manifests().isEmpty()
                    ? Optional.empty()
                    : Optional.of(component.name() + " has no Deployment or StatefulSet");
        }
        if (component.hasOwnReplicas()) {
            return Optional.of("the workloads of " + component.name() + " have different replicas");
        }
        return workloads.stream().allMatch(workload -> isAutoscaled(component.withManifests(List.of(workload))))
                ? Optional.of("an autoscaler decides the replicas of " + component.name())
                : Optional.empty();
    }

    private boolean isAutoscaled(ComponentSpec workload) {
        return drafts.stream()
                .flatMap(draft -> draft.manifests().stream())
                .filter(object -> object.kind() == ManifestKind.HorizontalPodAutoscaler
                        || object.kindName().equals("ScaledObject.keda.sh"))
                .anyMatch(autoscaler -> ObjectScope.appliesTo(autoscaler.object(), workload));
    }

    private void checkCalls(UnresolvedComponent draft, ComponentSpec caller) {
        for (LocatedValue call :
                draft.at().field("connectivity").map(LocatedValue::items).orElse(List.of())) {
            if (caller.runsAtAllSites()) {
                call.field("maxLatency")
                        .ifPresent(limit -> refuse(
                                limit,
                                "is given with clusters: All",
                                "a limit is kept by choosing clusters, and sites are not chosen",
                                "Remove it, and select the sites under placement.clusterAffinity"));
                continue;
            }
            call.field("target")
                    .ifPresent(target -> spec.component(target.value().asText())
                            .filter(ComponentSpec::runsAtAllSites)
                            .ifPresent(provider -> refuse(
                                    target,
                                    "is " + provider.name() + ", which has clusters: All",
                                    "the Services of a site can be called only at that site, and " + caller.name()
                                            + " may run elsewhere",
                                    "Let " + provider.name() + " call " + caller.name() + " instead, or give "
                                            + caller.name() + " clusters: All too")));
        }
    }

    private void refuse(LocatedValue at, String found, String why, String fix) {
        checks.add(at.problem(ErrorCodes.CANNOT_BE_SPREAD, found, why, fix));
    }
}
