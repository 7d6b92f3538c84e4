package io.qonnect.agent.reconcile.links;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.handover.HandoverPartners;
import io.qonnect.kb.link.EndpointSliceFinder;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the objects of one application's cross-cluster links, and deletes those that the links no longer have. Called
 * by one worker at a time.
 */
public final class ClusterLinkApplier {
    /**
     * The kinds on which other link objects depend. Without its network's Gateway, istiod sends calls straight to the
     * address of a WorkloadEntry. A VirtualService routes to the subsets of a DestinationRule.
     */
    private static final Set<String> DELETED_LAST =
            Set.of(LinkObjectKind.GATEWAY.kind(), LinkObjectKind.DESTINATION_RULE.kind());

    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final AppKey application;
    private final IstioInspector istio;

    /**
     * Every Kubernetes object of the cross-cluster links that may exist, with what was last applied to it; null =
     * unknown.
     */
    private final Map<ObjectRef, @Nullable JsonNode> written = new TreeMap<>();

    /**
     * The result of {@link StandInServiceWriter#dependsOn} at the last write of each Service that routes calls to other
     * clusters. The Service is written again when that result changes.
     */
    private final Map<ObjectRef, Object> writtenFor = new TreeMap<>();

    private HandoverPartners partners = HandoverPartners.NONE;

    public ClusterLinkApplier(
            MemberClusterApi api, OwnershipLabeler objectLabels, AppKey application, InstantSource clock) {
        this.api = api;
        this.istio = new IstioInspector(api, clock);
        this.objectLabels = objectLabels;
        this.application = application;
    }

    /** Registers objects that a previous agent process wrote, so that {@link #apply} deletes those no longer needed. */
    public void remember(Collection<ObjectRef> found) {
        found.forEach(ref -> written.putIfAbsent(ref, null));
    }

    /**
     * Sets the applications with which this one exchanges objects. A link object that both sides need passes to the
     * taker in place, so that a Service keeps its address and its endpoints when an application is renamed.
     */
    public void setPartners(HandoverPartners others) {
        partners = others;
    }

    /** Makes the next {@link #apply} write every object, which puts back what others have changed. */
    public void invalidateCache() {
        written.replaceAll((ref, applied) -> null);
    }

    /**
     * Applies, in order, the cross-cluster link objects that have changed since the last apply. Old objects are deleted
     * only after all new ones exist. A refused object does not keep the others from being applied.
     *
     * @throws ApiFailure the first failure
     */
    public void apply(Links links) throws ApiFailure {
        ApiFailure first = null;
        Set<ObjectRef> wanted = new HashSet<>();
        for (JsonNode object : istio.withoutOverridingRules(inServedGroups(links.objects()), application.namespace())) {
            wanted.add(ObjectRef.of(object));
            try {
                apply(object, links);
            } catch (ApiFailure failure) {
                if (!failure.isServerResponse() || failure.waitMillis() > 0) {
                    throw failure;
                }
                first = first == null ? withRemedy(failure, object) : first;
            }
        }
        if (first != null) {
            throw first;
        }
        List<ObjectRef> unwanted = written.keySet().stream()
                .filter(ref -> !wanted.contains(ref))
                .sorted(Comparator.comparing(ref -> DELETED_LAST.contains(ref.kind())))
                .toList();
        boolean orphaned = !unwanted.isEmpty() && links.objects().isEmpty() && isOrphaned();
        for (ObjectRef ref : unwanted) {
            if (isCalled(ref, links)) {
                // do not delete the Service: the component takes it over, so that the Service keeps its address
                written.put(ref, null);
            } else {
                remove(ref, orphaned);
            }
        }
        if (links.dependsOnIstiod()) {
            istio.requireIstiod();
        }
    }

    /** Whether an object is a Service that this cluster calls, or whose pods it exports. An east-west gateway finds exported pods through the Service itself. */
    private static boolean isCalled(ObjectRef ref, Links links) {
        Stream<String> exported = links.objects().stream()
                .map(object -> object.at("/metadata/labels").path(Links.EXPORT).asText());
        return ref.kind().equals(LinkObjectKind.SERVICE.kind())
                && Stream.concat(links.routes().stream().map(ServiceRoute::service), exported)
                        .anyMatch(ref.name()::equals);
    }

    /** Whether the application was deleted with {@code --orphan}, which leaves its objects running. */
    private boolean isOrphaned() throws ApiFailure {
        AppInventory inventory = api.inventory(application);
        return !inventory.runs() && inventory.components().values().stream().anyMatch(InventoryEntry::orphaned);
    }

    /**
     * Returns the objects with their ServiceExports converted to GKE's API group, if the cluster serves ServiceExports
     * only in that group.
     */
    private List<JsonNode> inServedGroups(List<JsonNode> objects) throws ApiFailure {
        LinkObjectKind usual = LinkObjectKind.SERVICE_EXPORT;
        LinkObjectKind gke = LinkObjectKind.GKE_SERVICE_EXPORT;
        if (objects.stream().noneMatch(usual::isKindOf)
                || api.serves(usual.apiVersion(), usual.kind())
                || !api.serves(gke.apiVersion(), gke.kind())) {
            return objects;
        }
        return objects.stream()
                .map(object -> usual.isKindOf(object)
                        ? object.<ObjectNode>deepCopy().put("apiVersion", gke.apiVersion())
                        : object)
                .toList();
    }

    private static ApiFailure withRemedy(ApiFailure failure, JsonNode object) {
        return kindOf(object)
                .filter(kind -> failure.isNotServed())
                .flatMap(LinkObjectKind::definedBy)
                .map(source -> failure.withMessageSuffix(". Install its definition from " + source))
                .orElse(failure);
    }

    private static Optional<LinkObjectKind> kindOf(JsonNode object) {
        return Arrays.stream(LinkObjectKind.values())
                .filter(kind -> kind.isKindOf(object))
                .findFirst();
    }

    private void apply(JsonNode object, Links links) throws ApiFailure {
        ObjectRef ref = ObjectRef.of(object);
        List<JsonNode> slices = isStandIn(object) ? EndpointSliceFinder.of(links, ref.name()) : List.of();
        Object dependsOn = StandInServiceWriter.dependsOn(object, slices);
        if (object.equals(written.get(ref)) && dependsOn.equals(writtenFor.get(ref))) {
            return;
        }
        if (!ref.namespace().equals(application.namespace()) || kindOf(object).isEmpty()) {
            throw new ApiFailure(
                    422, "Invalid", ref.text() + " is no object that links of " + application + " may have");
        }
        Optional<JsonNode> live = api.get(ref);
        boolean given = live.isPresent() && isLinkOfAny(live.get(), partners.givers());
        if (!given && live.isPresent() && isLinkOfAny(live.get(), partners.takers())) {
            return;
        }
        if (live.isPresent()
                && !given
                && !objectLabels.isOf(live.get(), application)
                && !objectLabels.isReleasedBy(live.get(), application)) {
            throw new ApiFailure(
                    422,
                    CommandOutcome.ALREADY_EXISTS,
                    ref.text() + " exists and is not of " + application
                            + "; it was not touched. Remove or rename one of the two");
        }
        written.put(ref, null);
        ObjectNode marked = objectLabels.markLink(object, application);
        if (LinkObjectKind.ENDPOINT_SLICE.isKindOf(object)) {
            addLiveNames(marked, links);
        }
        try {
            write(marked, live.orElse(MissingNode.getInstance()), slices);
        } catch (ApiFailure failure) {
            if (live.isEmpty() || !failure.isInvalid() || !mustBeRecreated(live.get(), object, failure)) {
                throw failure;
            }
            api.delete(ref, live.get());
            write(marked, MissingNode.getInstance(), slices);
        }
        written.put(ref, object);
        writtenFor.put(ref, dependsOn);
    }

    private boolean isLinkOfAny(JsonNode live, Set<String> names) {
        return names.stream().anyMatch(name -> objectLabels.isLinkOf(live, new AppKey(application.namespace(), name)));
    }

    private void write(ObjectNode object, JsonNode live, List<JsonNode> slices) throws ApiFailure {
        if (isStandIn(object)) {
            new StandInServiceWriter(api).write(object, live, slices);
        } else if (LinkObjectKind.SERVICE.isKindOf(object)) {
            new ExportedServiceWriter(api).write(object, live);
        } else {
            api.apply(object, true);
        }
    }

    /**
     * Adds the port names of the live Service to an EndpointSlice if that Service is about to be updated. kube-proxy
     * matches ports by name, so the slice needs both the old and the new names until the update.
     */
    private void addLiveNames(ObjectNode slice, Links links) throws ApiFailure {
        for (JsonNode object : links.objects()) {
            ObjectRef ref = ObjectRef.of(object);
            if (isStandIn(object)
                    && ref.name().equals(EndpointSliceFinder.service(slice))
                    && !object.equals(written.get(ref))) {
                api.get(ref).ifPresent(live -> StandInServiceWriter.addLiveNames(slice, object, live));
            }
        }
    }

    private static boolean isStandIn(JsonNode object) {
        return LinkObjectKind.SERVICE.isKindOf(object)
                && !object.at("/metadata/labels").has(Links.EXPORT);
    }

    /**
     * Returns whether a Service has to be recreated. Kubernetes cannot change whether a Service is headless, nor the
     * class of a load balancer.
     */
    private static boolean mustBeRecreated(JsonNode live, JsonNode wanted, ApiFailure failure) {
        String field = "loadBalancerClass";
        return StandInServiceWriter.isHeadless(live) != StandInServiceWriter.isHeadless(wanted)
                || (String.valueOf(failure.getMessage()).contains(field)
                        && !live.path("spec")
                                .path(field)
                                .equals(wanted.path("spec").path(field)));
    }

    private void remove(ObjectRef ref, boolean orphaned) throws ApiFailure {
        Optional<JsonNode> live = api.find(ref).filter(object -> objectLabels.isLinkOf(object, application));
        if (live.isPresent() && orphaned) {
            api.patchMetadata(ref, live.get(), objectLabels.releasing(live.get(), application));
        } else if (live.isPresent()) {
            api.delete(ref, live.get());
        }
        written.remove(ref);
        writtenFor.remove(ref);
    }
}
