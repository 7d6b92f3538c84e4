package io.qonnect.agent.reconcile.prune;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.health.StatusConditionReader;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.kb.application.HostReferenceScanner;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.application.manifest.ConfigReferenceFinder;
import io.qonnect.kb.application.manifest.ServiceSelectorMatcher;
import io.qonnect.kb.command.Command;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds out which objects are needed by pods and by other objects. Objects are named as by {@link ObjectIds}. */
final class ObjectUseFinder {
    private ObjectUseFinder() {}

    /**
     * Returns a user for each object that a pod of the namespace uses, or that a pod would use if its controller
     * started it again. The API server is asked directly, because a watch may lag.
     *
     * @param candidates the objects in question
     */
    static Map<String, String> users(MemberClusterApi api, Command command, Set<String> candidates) throws ApiFailure {
        String namespace = command.component().application().namespace();
        Map<String, String> users = new TreeMap<>();
        for (JsonNode object : command.objects()) {
            String template = OwnershipLabeler.template(ObjectRef.of(object));
            if (template != null && !JobRunPolicy.isJob(ObjectRef.of(object))) {
                add(users, ofPods(object.at(template)), object.path("kind").asText(), object);
            }
        }
        api.forEach("apps/v1", "ReplicaSet", namespace, "", set -> {
            if (set.at("/spec/replicas").asInt() > 0) {
                add(users, ofPods(set.at("/spec/template")), "ReplicaSet", set);
            }
        });
        api.forEach("batch/v1", "Job", namespace, "", job -> {
            if (!StatusConditionReader.is(job, "Complete", "True")
                    && !StatusConditionReader.is(job, "Failed", "True")) {
                add(users, ofPods(job.at("/spec/template")), "Job", job);
            }
        });
        api.forEach("v1", "Pod", namespace, "", pod -> {
            if (!Set.of("Succeeded", "Failed").contains(pod.at("/status/phase").asText())) {
                add(users, ofPods(pod), "Pod", pod);
            }
        });
        for (ObjectRef ref : KubeObjects.refsOf(command)) {
            JsonNode set = ref.kind().equals("StatefulSet") ? api.find(ref).orElse(null) : null;
            if (set != null && mayStartOldPod(set)) {
                add(users, candidates, "StatefulSet", set);
            }
        }
        return users;
    }

    /**
     * Whether a StatefulSet may start a pod from its earlier revision, as it does below its partition and during a
     * roll-out. The agent does not read revisions, so such a StatefulSet counts as using every dropped object.
     */
    private static boolean mayStartOldPod(JsonNode set) {
        JsonNode status = set.path("status");
        return !status.path("currentRevision").equals(status.path("updateRevision"))
                && !set.at("/spec/updateStrategy/type").asText().equals("OnDelete");
    }

    private static void add(Map<String, String> users, Set<String> used, String kind, JsonNode user) {
        used.forEach(id ->
                users.putIfAbsent(id, kind + "/" + user.at("/metadata/name").asText()));
    }

    /** Returns the objects without which a pod, or the pods of a template, cannot start or work. */
    private static Set<String> ofPods(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        Set<String> used = new TreeSet<>(ConfigReferenceFinder.of(pod));
        ClaimMountFinder.of(pod).forEach(claim -> used.add("PersistentVolumeClaim/" + claim));
        spec.path("imagePullSecrets")
                .forEach(secret -> used.add("Secret/" + secret.path("name").asText()));
        for (String field : List.of("secretRef", "nodePublishSecretRef")) {
            spec.path("volumes")
                    .findValues(field)
                    .forEach(secret -> used.add("Secret/" + secret.path("name").asText()));
        }
        spec.path("volumes").findValuesAsText("secretName").forEach(secret -> used.add("Secret/" + secret));
        used.add("ServiceAccount/"
                + spec.path("serviceAccountName")
                        .asText(spec.path("serviceAccount").asText()));
        used.add("Service/" + spec.path("subdomain").asText());
        // the default account is never deleted; the agent only takes its own fields back
        used.remove("ServiceAccount/default");
        return used;
    }

    /**
     * Returns the objects that a dropped object needs while it stays.
     *
     * @param dropped all dropped objects
     * @param listed the objects of the newest version
     */
    static Set<String> usedBy(JsonNode object, List<JsonNode> dropped, List<JsonNode> listed) {
        Set<String> used = new TreeSet<>();
        ObjectRef ref = ObjectRef.of(object);
        if (ObsoleteObjectFinder.isWorkload(ref)) {
            used.addAll(ofPods(object.at("/spec/template")));
            HostReferenceScanner hosts = new HostReferenceScanner(List.of(object));
            dropped.stream()
                    .filter(other -> isService(other) && hosts.mentions(other))
                    .forEach(service -> used.add(ObjectIds.of(service)));
        } else if (isService(object)
                && listed.stream().noneMatch(other -> ServiceSelectorMatcher.selects(object, other))) {
            dropped.stream()
                    .filter(other -> ServiceSelectorMatcher.selects(object, other))
                    .forEach(workload -> used.add(ObjectIds.of(workload)));
        } else if (ref.kind().equals("Ingress")) {
            object.path("spec")
                    .findValues("service")
                    .forEach(service ->
                            used.add("Service/" + service.path("name").asText()));
            object.path("spec").findValuesAsText("secretName").forEach(secret -> used.add("Secret/" + secret));
        }
        return used;
    }

    private static boolean isService(JsonNode object) {
        return ObjectRef.of(object).id().startsWith("Service/");
    }
}
