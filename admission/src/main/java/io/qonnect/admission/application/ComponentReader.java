package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.admission.camel.CamelTraitReader;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.ComponentResourceRequest;
import io.qonnect.admission.manifest.DuplicateListKeyCheck;
import io.qonnect.admission.manifest.HookFilter;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.admission.manifest.ManifestReader;
import io.qonnect.admission.manifest.PodResourceCheck;
import io.qonnect.admission.manifest.PodSecurityCheck;
import io.qonnect.admission.manifest.PodSelectorCheck;
import io.qonnect.admission.manifest.RoleBindingCheck;
import io.qonnect.demand.PodRequestCalculator;
import io.qonnect.kb.application.ClusterPlaceholders;
import io.qonnect.kb.application.manifest.LocalName;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads one component: its tier, replicas, objects, resource requests and allowed clusters. */
final class ComponentReader {
    /** Problem text for a component without objects. */
    static final String EMPTY = "is empty";

    static final int MAX_REPLICAS = 1000;

    private static final List<String> FIELDS = List.of(
            "name",
            "tier",
            "replicas",
            "spread",
            "data",
            "manifests",
            "manifestFiles",
            "connectivity",
            "placement",
            "startDeadline",
            "run",
            "adopt",
            "entry",
            "serviceLevel",
            "ignoreDifferences",
            "overrides");

    private final ValueChecks checks;
    private final HookFilter hooks;
    private final ManifestReader manifests;
    private final PlacementConstraintReader placement;
    private final PodSecurityCheck security;
    private final DuplicateListKeyCheck lists;
    private final PodResourceCheck resources;
    private final PodSelectorCheck selector;
    private final RoleBindingCheck bindings;

    ComponentReader(ValueChecks checks, Optional<String> namespace, HookFilter hooks) {
        this.checks = checks;
        this.hooks = hooks;
        this.manifests = new ManifestReader(checks, namespace, hooks);
        this.placement = new PlacementConstraintReader(checks);
        this.security = new PodSecurityCheck(checks);
        this.lists = new DuplicateListKeyCheck(checks);
        this.resources = new PodResourceCheck(checks);
        this.selector = new PodSelectorCheck(checks);
        this.bindings = new RoleBindingCheck(checks, namespace);
    }

    UnresolvedComponent read(LocatedValue at) {
        Optional<LocatedValue> files = at.field("manifestFiles");
        files.ifPresent(this::refuseFiles);
        checks.fields(at, FIELDS, UnimplementedFields.COMPONENT);
        Optional<String> name =
                checks.required(at, "name", "Name the component").flatMap(checks::dnsLabel);
        List<Manifest> objects = files.isPresent() ? List.of() : objects(at);
        if (at.field("spread").isEmpty()) {
            objects.forEach(this::refusePlaceholders);
        }
        return new UnresolvedComponent(
                at,
                name,
                at.field("tier").map(placement::tiers).orElse(List.of()),
                replicas(at, objects),
                ComponentResourceRequest.of(objects, this::request),
                at.field("placement").map(placement::placement),
                new TimeSpanReader(checks).startDeadline(at),
                adopt(at, checks),
                new ServiceLevelReader(checks).read(at),
                new SpreadReader(checks).read(at),
                new DataReader(checks).read(at),
                objects);
    }

    /**
     * Reads the flag {@code adopt}, which lets QONNECT take over existing Kubernetes objects of the same names that
     * others created. Returns empty if the flag is absent.
     */
    static Optional<Boolean> adopt(LocatedValue parent, ValueChecks checks) {
        return parent.field("adopt").map(at -> {
            if (!at.value().isBoolean()) {
                checks.add(at.wrong(ErrorCodes.TYPE, "it must be true or false", "Write adopt: true, or leave it out"));
            }
            return at.value().asBoolean();
        });
    }

    private void refuseFiles(LocatedValue at) {
        checks.add(at.problem(
                ErrorCodes.FIELD_NOT_ENFORCED,
                "names files that only their owner can read",
                "a published application holds its objects under manifests",
                "Publish it with `qonnect publish -f`, which puts the files' content there"));
    }

    /** Whether an unknown field is probably a misspelt {@code manifests} or {@code manifestFiles}. */
    private static boolean isMisspelt(LocatedValue at) {
        return at.fields().stream()
                .filter(field -> !FIELDS.contains(field.key()))
                .flatMap(field -> DidYouMean.nearest(field.key(), FIELDS).stream())
                .anyMatch(suggestion -> suggestion.startsWith("manifest"));
    }

    private List<Manifest> objects(LocatedValue at) {
        Optional<LocatedValue> list = isMisspelt(at)
                ? at.field("manifests")
                : checks.required(at, "manifests", "Write the component's Kubernetes objects");
        int hooksBefore = hooks.skippedCount();
        List<Manifest> objects = list.map(manifests::read).orElse(List.of());
        if (list.isPresent()
                && list.get().value().isArray()
                && list.get().value().isEmpty()) {
            checks.add(list.get()
                    .problem(
                            ErrorCodes.VALUE,
                            EMPTY,
                            "a component has at least one object",
                            "Write its Kubernetes objects"));
        } else if (list.isPresent() && objects.isEmpty() && hooks.skippedCount() > hooksBefore) {
            checks.add(list.get()
                    .problem(
                            ErrorCodes.VALUE,
                            "has only hooks or skipped objects, which are not applied at an installation",
                            "a component has at least one object that is applied",
                            "Remove the component, or the mark of Helm, Argo CD or Flux from what is to run"));
        }
        return objects;
    }

    /** Refuses a cluster's label in an image or a class, where it is never filled in. With spread, {@link ClusterPlaceholderCheck} does so. */
    private void refusePlaceholders(Manifest object) {
        LocalName.in(object.object()).stream()
                .filter(name -> !ClusterPlaceholders.in(name.value()).isEmpty())
                .findFirst()
                .ifPresent(name -> checks.add(object.at()
                        .problem(
                                ErrorCodes.PLACEHOLDER,
                                "has a placeholder of the cluster in " + name.field(),
                                "images and classes take no placeholders",
                                "Write one name, and map it at each cluster with the agent's value map")));
    }

    /** Returns the request of one pod of an object, and checks the pod template. */
    private Resources request(Manifest object) {
        Optional<LocatedValue> pod = object.podTemplate().flatMap(t -> t.field("spec"));
        pod.ifPresent(security::check);
        selector.check(object);
        bindings.check(object);
        lists.check(object, pod);
        if (object.kind().isIntegration()) {
            CamelTraitReader.checkForm(object.at(), checks);
            Optional<LocatedValue> container = CamelTraitReader.container(object.at());
            container.ifPresent(security::checkTrait);
            CamelTraitReader.securityContext(object.at()).ifPresent(security::checkTrait);
            container.ifPresent(resources::checkTrait);
            return PodRequestCalculator.ofTrait(
                    container.map(LocatedValue::value).orElse(MissingNode.getInstance()));
        }
        pod.ifPresent(resources::check);
        Resources one =
                pod.map(LocatedValue::value).map(PodRequestCalculator::ofSpec).orElse(Resources.ZERO);
        return object.kind().countsAsRequest() ? one : Resources.ZERO;
    }

    /**
     * Determines the component's replica count and writes it into the workloads. A count on the component overrides the
     * counts in the workloads, and the default is 1. If only the workloads have counts and these differ, each workload
     * keeps its count and the sum is returned.
     */
    private int replicas(LocatedValue at, List<Manifest> objects) {
        List<Manifest> workloads =
                objects.stream().filter(o -> o.kind().hasReplicas()).toList();
        Optional<LocatedValue> own = at.field("replicas");
        OptionalInt wanted = own.isPresent() ? checks.wholeNumber(own.get(), 0, MAX_REPLICAS) : OptionalInt.empty();
        if (own.isPresent() && workloads.isEmpty() && !objects.isEmpty()) {
            checks.add(
                    own.get().wrong(ErrorCodes.REPLICAS, "only a Deployment or StatefulSet has replicas", "Remove it"));
        }
        int sum = 0;
        for (Manifest workload : workloads) {
            int declaredReplicas = replicasOf(workload);
            int replicas = wanted.orElse(declaredReplicas);
            workload.object().withObject("/spec").put("replicas", replicas);
            sum += replicas;
        }
        return ComponentResourceRequest.haveOwnReplicas(workloads)
                ? sum
                : workloads.stream().findFirst().map(Manifest::replicas).orElse(wanted.orElse(1));
    }

    private int replicasOf(Manifest workload) {
        return workload.at()
                .field("spec")
                .flatMap(s -> s.field("replicas"))
                .map(r -> checks.wholeNumber(r, 0, MAX_REPLICAS).orElse(1))
                .orElse(1);
    }
}
