package io.qonnect.admission.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ClusterOverride;
import io.qonnect.kb.application.ClusterOverrides;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.EndpointPlaceholderResolver;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.application.SharedObjectFinder;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds what remains of an application after another one has taken some of its objects. The stored specification is
 * edited and not read again, so checks and rules that came after it change nothing that keeps running.
 */
final class RemainingSpecBuilder {
    private final ApplicationSpec before;
    private final Set<String> given;
    private final AppKey taker;

    RemainingSpecBuilder(ApplicationSpec before, Set<String> given, AppKey taker) {
        this.before = before;
        this.given = given;
        this.taker = taker;
    }

    private List<JsonNode> remaining(ComponentSpec component) {
        return component.manifests().stream()
                .filter(manifest -> !given.contains(ObjectIds.of(manifest)))
                .toList();
    }

    /**
     * Returns the given objects without which a remaining component cannot work, each with the name of that component.
     */
    Map<String, String> stillUsed() {
        List<ComponentSpec> rest = before.components().stream()
                .map(component -> component.withManifests(remaining(component)))
                .filter(component -> !component.manifests().isEmpty())
                .toList();
        // with the given objects as one more component, the application's own rules say who needs them
        List<JsonNode> objects = before.components().stream()
                .flatMap(component -> component.manifests().stream())
                .filter(manifest -> given.contains(ObjectIds.of(manifest)))
                .toList();
        List<ComponentSpec> all = new ArrayList<>(rest);
        all.add(ComponentSpec.builder("", 0, Resources.ZERO).manifests(objects).build());
        ClaimUsage claims = new ClaimUsage(before.withComponents(all));
        Map<String, String> used = new TreeMap<>();
        for (ComponentSpec component : SharedObjectFinder.resolve(all).subList(0, rest.size())) {
            Stream.of(
                            component.shared().stream(),
                            claims.borrowed(component.name()).stream()
                                    .map(claim -> ObjectIds.of("v1", "PersistentVolumeClaim", claim)),
                            component.connectivity().stream()
                                    .filter(call -> hasPlaceholder(component, call))
                                    .map(RemainingSpecBuilder::service))
                    .flatMap(ids -> ids)
                    .filter(given::contains)
                    .forEach(object -> used.putIfAbsent(object, component.name()));
        }
        return used;
    }

    private static String service(Dependency call) {
        return ObjectIds.of("v1", "Service", call.service());
    }

    private static boolean hasPlaceholder(ComponentSpec component, Dependency call) {
        return EndpointPlaceholderResolver.in(component.manifests().toString()).stream()
                .anyMatch(placeholder -> placeholder.component().equals(call.target()));
    }

    /** Returns the remaining specification; empty = no object remains. */
    Optional<ApplicationSpec> build() {
        List<ComponentSpec> rest = SharedObjectFinder.resolve(before.components().stream()
                .filter(component -> !remaining(component).isEmpty())
                .map(this::reduce)
                .toList());
        if (!before.followsUse() || before.leavesMeshObjects()) {
            Predicate<String> staysBehind = before.followsUse() ? ObjectScope::isOfMesh : ObjectScope::isPolicy;
            rest = rest.stream()
                    .map(component -> component.withShared(component.shared().stream()
                            .filter(staysBehind.negate())
                            .toList()))
                    .toList();
        }
        return Optional.of(before.withComponents(rest))
                .filter(spec -> !spec.components().isEmpty())
                .map(spec -> spec.hasSpread() ? spec : spec.withRollout(null));
    }

    private ComponentSpec reduce(ComponentSpec component) {
        List<JsonNode> manifests = remaining(component);
        ComponentSpec sized = manifests.size() == component.manifests().size()
                ? component
                : measure(manifests).orElse(component);
        Map<Boolean, List<Dependency>> leaves = component.connectivity().stream()
                .collect(Collectors.partitioningBy(call -> given.contains(service(call))));
        List<CrossAppServiceRef> foreign = new ArrayList<>(component.foreignServices());
        leaves.getOrDefault(true, List.of())
                .forEach(call -> foreign.add(new CrossAppServiceRef(taker, call.service())));
        List<JsonNode> withEntry = remainingWithEntry(component);
        return ComponentSpec.builder(component.name(), sized.replicas(), sized.request())
                .tiers(component.tiers())
                .largestPod(sized.largestPod())
                .requestOnce(sized.requestOnce())
                .affinity(component.affinity())
                .connectivity(leaves.getOrDefault(false, List.of()))
                .manifests(manifests)
                .startDeadlineSeconds(component.startDeadlineSeconds())
                .adopt(component.adopt())
                .foreignServices(foreign)
                .addresses(component.addresses())
                .entry(entry(component))
                .serviceLevel(component.serviceLevel())
                .movedTo(component.movedTo())
                .spread(component.spread())
                .data(component.data())
                .namespaceLabels(component.namespaceLabels())
                .orderedHooks(component.orderedHooks())
                .run(
                        manifests.stream()
                                        .anyMatch(object ->
                                                ManifestKind.ofManifest(object).equals(Optional.of(ManifestKind.Job)))
                                ? component.run()
                                : null)
                .ignoreDifferences(component.ignoreDifferences().stream()
                        .filter(fields -> withEntry.stream().anyMatch(fields::matches))
                        .toList())
                .overrides((EntrySplitter.isSplitOff(component.withEntry(entry(component)))
                                ? Stream.<ClusterOverride>empty()
                                : ClusterOverrides.of(before, component).stream())
                        .map(override -> override.limitedTo(withEntry))
                        .toList())
                .build();
    }

    /** Returns the remaining objects of a component, and of the part that was split from it. */
    private List<JsonNode> remainingWithEntry(ComponentSpec component) {
        return Stream.concat(Stream.of(component), EntrySplitter.entryPointOf(before, component.name()).stream())
                .flatMap(part -> remaining(part).stream())
                .toList();
    }

    /**
     * Returns the settings of an entry. An entry whose pods are gone has nothing to follow, and becomes a component of
     * its own.
     */
    private @Nullable EntrySpec entry(ComponentSpec component) {
        EntrySpec entry = component.entry();
        if (entry == null || remaining(component).stream().noneMatch(EntryObjectFinder::isEntryPoint)) {
            return null;
        }
        boolean keepsPods = Optional.ofNullable(entry.of()).flatMap(before::component).stream()
                .flatMap(parent -> remaining(parent).stream())
                .anyMatch(RemainingSpecBuilder::hasPods);
        return keepsPods ? entry : new EntrySpec(EntrySpec.Policy.Stays, null, entry.overlapSeconds());
    }

    static boolean hasPods(JsonNode manifest) {
        return ManifestKind.of(
                        manifest.path("apiVersion").asText(),
                        manifest.path("kind").asText())
                .filter(kind -> kind.hasTemplate() || kind.isIntegration())
                .isPresent();
    }

    /**
     * Returns a component with the replicas and requests of these objects, as the reader computes them. Empty = the
     * reader no longer accepts them; the caller then keeps the earlier figures, which are too high at worst.
     */
    private Optional<ComponentSpec> measure(List<JsonNode> manifests) {
        ObjectNode document = Json.mapper()
                .createObjectNode()
                .put("apiVersion", ApplicationReader.API_VERSION)
                .put("kind", ApplicationReader.KIND);
        document.putObject("metadata").put("name", taker.name()).put("namespace", taker.namespace());
        ObjectNode component =
                document.putObject("spec").putArray("components").addObject().put("name", "remaining-objects");
        component.putArray("manifests").addAll(manifests);
        return ApplicationReader.read(Json.bytes(document))
                .value()
                .map(read -> read.spec().components().get(0));
    }
}
