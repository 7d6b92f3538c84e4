package io.qonnect.agent.reconcile.links;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.kb.application.HostReferenceScanner;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.application.manifest.ServiceSelectorMatcher;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Makes the calls of a newly placed component to its own Services reach its pods in this cluster. While a component
 * moves to the cluster of one of its callers, the component's Service in that cluster must still route to the previous
 * cluster. A workload that is created during the move therefore gets host aliases, which resolve the Service's name to
 * a second Service that selects the local pods. The workload keeps the aliases, because removing them would restart its
 * pods.
 */
public final class HostAliasInjector {
    /** Annotation of a workload with the names of the Services for which it has host aliases. */
    static final String ALIASED_SERVICES_ANNOTATION = "qonnect.io/own-services";

    private static final Set<String> WORKLOADS = ManifestKind.names(ManifestKind::isWorkload);
    private static final String SUFFIX = "-qonnect-own";
    private static final int MAX_NAME = 63;
    private static final int HASH_LENGTH = 8;

    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final StandInServiceRegistry linked;
    private final AppKey application;
    private final List<JsonNode> objects;

    public HostAliasInjector(
            MemberClusterApi api, OwnershipLabeler objectLabels, StandInServiceRegistry linked, Command command) {
        this.api = api;
        this.objectLabels = objectLabels;
        this.linked = linked;
        this.application = command.component().application();
        this.objects = command.objects();
    }

    /**
     * Adds the host aliases to an object that is about to be applied, and applies the Services that the aliases point
     * to.
     */
    public void addHostAliases(ObjectNode marked, Optional<JsonNode> live) throws ApiFailure {
        if (!isWorkload(marked)) {
            return;
        }
        List<String> pinned = new ArrayList<>();
        Map<String, JsonNode> due = live.isPresent() ? aliasedServices(live.get()) : servicesRoutedElsewhere(marked);
        for (Map.Entry<String, JsonNode> service : due.entrySet()) {
            ObjectRef ref = serviceRef(service.getKey());
            if (live.isEmpty()
                    && canAlias(marked, service.getValue())
                    && api.get(ref).isEmpty()) {
                // fail and retry later: the Service that routes calls to other clusters does not exist yet, because an
                // application's first command in a cluster is executed before its links are written
                throw new ApiFailure(
                        409,
                        "LinksPending",
                        ref.text() + " is not linked yet; the workloads that call it start after it is");
            }
            Optional<String> address = canAlias(marked, service.getValue())
                    ? applyAliasService(ref, service.getValue())
                    : Optional.empty();
            if (address.isPresent()) {
                String qualified = ref.name() + "." + ref.namespace();
                marked.withArray("/spec/template/spec/hostAliases")
                        .addObject()
                        .put("ip", address.get())
                        .putArray("hostnames")
                        .add(ref.name())
                        .add(qualified)
                        .add(qualified + ".svc")
                        .add(qualified + ".svc.cluster.local");
                pinned.add(ref.name());
            }
        }
        if (!pinned.isEmpty()) {
            marked.withObject("/metadata/annotations").put(ALIASED_SERVICES_ANNOTATION, String.join(",", pinned));
        }
    }

    private static boolean isWorkload(JsonNode object) {
        ObjectRef ref = ObjectRef.of(object);
        return WORKLOADS.contains(ref.kind()) && OwnershipLabeler.template(ref) != null;
    }

    private ObjectRef serviceRef(String name) {
        return new ObjectRef("v1", "Service", application.namespace(), name);
    }

    /** Returns the Services that this component lists, by name. */
    private Map<String, JsonNode> listed() {
        Map<String, JsonNode> services = new TreeMap<>();
        objects.stream()
                .filter(LinkObjectKind.SERVICE::isKindOf)
                .forEach(service -> services.put(ObjectRef.of(service).name(), service));
        return services;
    }

    /**
     * Returns the Services that a new workload may call and that currently route to pods elsewhere. This includes
     * Services that another component lists.
     */
    private Map<String, JsonNode> servicesRoutedElsewhere(JsonNode workload) {
        Map<String, JsonNode> services = listed();
        services.keySet().removeIf(name -> !linked.has(application, serviceRef(name)));
        linked.withLocalPods(application)
                .forEach(service -> services.putIfAbsent(ObjectRef.of(service).name(), service));
        services.values().removeIf(service -> !mayCall(workload, service));
        return services;
    }

    /**
     * Returns the Services for which a live workload has host aliases. Each Service is taken from the command if the
     * command lists it. Otherwise the Service that the alias points to is read from the cluster.
     */
    private Map<String, JsonNode> aliasedServices(JsonNode live) throws ApiFailure {
        String names = live.at("/metadata/annotations")
                .path(ALIASED_SERVICES_ANNOTATION)
                .asText();
        Map<String, JsonNode> services = new TreeMap<>();
        for (String name : names.isEmpty() ? new String[0] : names.split(",", -1)) {
            JsonNode listed = listed().get(name);
            (listed == null ? api.get(serviceRef(aliasServiceName(name))) : Optional.of(listed))
                    .ifPresent(service -> services.put(name, service));
        }
        return services;
    }

    /**
     * Returns whether a workload may call a Service. Pods seldom call the Service that selects them. A workload that
     * the Service selects therefore counts as a caller only if its manifest or its configuration mentions the Service's
     * name.
     */
    private boolean mayCall(JsonNode workload, JsonNode service) {
        if (!ServiceSelectorMatcher.selects(service, workload)) {
            return true;
        }
        List<JsonNode> read = new ArrayList<>(List.of(workload));
        objects.stream().filter(object -> !isWorkload(object)).forEach(read::add);
        return new HostReferenceScanner(read).mentions(service);
    }

    /**
     * Returns whether a workload can reach a Service's local pods through a host alias. The Service must select pods of
     * this command. A headless Service qualifies only if it has ports and the workload is a Job: an alias hides the
     * addresses of the individual pods, and a long-running workload would keep the alias indefinitely.
     */
    private boolean canAlias(JsonNode workload, JsonNode service) {
        boolean job = JobRunPolicy.isJob(ObjectRef.of(workload));
        return (!isHeadless(service) || (job && !service.at("/spec/ports").isEmpty()))
                && objects.stream().anyMatch(object -> ServiceSelectorMatcher.selects(service, object));
    }

    private static boolean isHeadless(JsonNode service) {
        return service.at("/spec/clusterIP").asText().equals("None");
    }

    /**
     * Applies the Service that a host alias points to. This second Service selects the local pods and is
     * garbage-collected with the original Service. Returns the second Service's cluster IP; empty = the original
     * Service does not exist, so no call can be misrouted.
     */
    private Optional<String> applyAliasService(ObjectRef first, JsonNode service) throws ApiFailure {
        Optional<JsonNode> owner = api.get(first);
        if (owner.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode second =
                JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Service");
        second.putObject("metadata")
                .put("name", aliasServiceName(first.name()))
                .put("namespace", first.namespace())
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Service")
                .put("name", first.name())
                .put("uid", owner.get().at("/metadata/uid").asText());
        ObjectNode spec = service.path("spec").deepCopy();
        spec.retain("selector", "ports", "sessionAffinity", "sessionAffinityConfig", "publishNotReadyAddresses");
        for (JsonNode port : spec.path("ports")) {
            ((ObjectNode) port).remove("nodePort");
            // callers of a headless Service connect directly to the pods' ports, so the second Service has to expose
            // the target port
            if (isHeadless(service) && port.path("targetPort").isInt()) {
                ((ObjectNode) port).set("port", port.path("targetPort"));
            }
        }
        second.set("spec", spec);
        ObjectRef ref = ObjectRef.of(second);
        if (api.get(ref)
                .filter(live -> !objectLabels.isOf(live, application) && !isAliasOf(live, owner.get()))
                .isPresent()) {
            throw new ApiFailure(
                    422,
                    CommandOutcome.ALREADY_EXISTS,
                    ref.text() + " is needed for the copy's own calls, and belongs to others. Remove or rename it");
        }
        JsonNode stored = api.apply(objectLabels.markLink(second, application), true);
        return Optional.of(stored.at("/spec/clusterIP").asText()).filter(address -> !address.isEmpty());
    }

    /**
     * Whether an agent made a Service as the alias of another, possibly for the application that had the other one
     * before.
     */
    private boolean isAliasOf(JsonNode alias, JsonNode service) {
        return objectLabels.belongsToInstallation(alias)
                && alias.at("/metadata/ownerReferences/0/uid").equals(service.at("/metadata/uid"));
    }

    private static String aliasServiceName(String name) {
        int maxPrefixLength = MAX_NAME - SUFFIX.length();
        String hash = Sha256.hex(name.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_LENGTH);
        return (name.length() <= maxPrefixLength ? name : name.substring(0, maxPrefixLength - HASH_LENGTH) + hash)
                + SUFFIX;
    }
}
