package io.qonnect.client.changes.input.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.application.SharedObjectFinder;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.application.manifest.ServiceSelectorMatcher;
import io.qonnect.kb.cluster.Resources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which workload an object serves, as far as the manifests show. */
final class ObjectRelations {
    private final List<JsonNode> objects;
    private final SharedObjectFinder shared;
    private final Set<String> ids;

    ObjectRelations(List<JsonNode> objects) {
        this.objects = objects;
        shared = new SharedObjectFinder(List.of(componentOf(objects)));
        ids = objects.stream().map(ObjectIds::of).collect(Collectors.toSet());
    }

    private static ComponentSpec componentOf(List<JsonNode> objects) {
        return ComponentSpec.builder("", 1, Resources.ZERO).manifests(objects).build();
    }

    static boolean runsPods(JsonNode object) {
        return ManifestKind.ofManifest(object)
                .filter(kind -> kind.hasTemplate() || kind.isIntegration())
                .isPresent();
    }

    static boolean isBatch(JsonNode object) {
        return object.path("apiVersion").asText().startsWith("batch/");
    }

    static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    /** Returns the workloads that must be in one cluster with an object. */
    List<JsonNode> tiedTo(JsonNode object) {
        String id = ObjectIds.of(object);
        Predicate<JsonNode> isTied;
        if (ObjectIds.kind(id).equals("Service")) {
            // charts often give a Job the labels of the server
            isTied = workload -> !isBatch(workload) && ServiceSelectorMatcher.selects(object, workload);
        } else if (ObjectIds.isCustom(id) && !ObjectIds.mayBeShared(id) && !runsPods(object)) {
            isTied = workload -> readsProductOf(workload, object);
        } else {
            List<String> claims = new ArrayList<>(ObjectIds.isClaim(id) ? List.of(id) : ObjectIds.claimsOf(object));
            ClaimMountFinder.of(object).forEach(claim -> claims.add("PersistentVolumeClaim/" + claim));
            boolean leavesSecrets = Hooks.isJob(object) && mayCreateSecrets(object);
            isTied = workload -> Hooks.isAwaitedBy(object, workload)
                    || (leavesSecrets && unlistedSecrets(workload).findAny().isPresent())
                    || claims.stream()
                            .anyMatch(claim -> ClaimMountFinder.of(workload).stream()
                                    .anyMatch(mounted -> ObjectIds.namesClaim(claim, mounted)));
        }
        return objects.stream().filter(ObjectRelations::runsPods).filter(isTied).toList();
    }

    /** Whether an object reads a Secret that no manifest has, and that the operator of a custom resource seems to create. */
    private boolean readsProductOf(JsonNode reader, JsonNode resource) {
        List<String> named = List.of(
                resource.at("/spec/secretName").asText(),
                resource.at("/spec/target/name").asText());
        return unlistedSecrets(reader)
                .anyMatch(secret -> named.contains(secret) || (secret + "-").startsWith(name(resource) + "-"));
    }

    private Stream<String> unlistedSecrets(JsonNode reader) {
        return shared.references(reader).stream()
                .filter(id -> id.startsWith("Secret/") && !ids.contains(id))
                .map(ObjectIds::name);
    }

    /** Whether the account of a workload has a Role that may create Secrets. */
    boolean mayCreateSecrets(JsonNode workload) {
        return namedBy(workload)
                .flatMap(this::namedBy)
                .flatMap(this::namedBy)
                .flatMap(role -> role.path("rules").valueStream())
                .anyMatch(rule -> covers(rule.path("resources"), "secrets") && covers(rule.path("verbs"), "create"));
    }

    private Stream<JsonNode> namedBy(JsonNode object) {
        Set<String> named = shared.references(object);
        return objects.stream().filter(other -> named.contains(ObjectIds.of(other)));
    }

    private static boolean covers(JsonNode list, String wanted) {
        return list.valueStream().map(JsonNode::asText).anyMatch(Set.of(wanted, "*")::contains);
    }

    /** Whether an object belongs beside another one: an Ingress beside its Service, or configuration and policies beside their pods. */
    boolean serves(JsonNode object, JsonNode other) {
        String id = ObjectIds.of(object);
        boolean isService = ObjectIds.kind(ObjectIds.of(other)).equals("Service");
        return shared.references(other).contains(id)
                || (isService && EntryObjectFinder.backends(object).anyMatch(name(other)::equals))
                || EntryObjectFinder.isNeededBy(object, other)
                || (runsPods(other)
                        && (ObjectScope.appliesTo(object, componentOf(List.of(other)))
                                || ServiceSelectorMatcher.selects(object, other)));
    }

    /** Orders workloads by their likeness to an object: by common images, then labels, then the beginning of their names. */
    static Comparator<JsonNode> likenessTo(JsonNode object) {
        return Comparator.comparing((JsonNode workload) -> !Collections.disjoint(images(object), images(workload)))
                .thenComparingLong(workload -> object.at("/metadata/labels").properties().stream()
                        .filter(workload.at("/metadata/labels").properties()::contains)
                        .count())
                .thenComparingInt(workload ->
                        name(object).startsWith(name(workload)) ? name(workload).length() : 0);
    }

    private static List<String> images(JsonNode object) {
        return ManifestKind.podTemplate(object).at("/spec/containers").findValuesAsText("image");
    }
}
