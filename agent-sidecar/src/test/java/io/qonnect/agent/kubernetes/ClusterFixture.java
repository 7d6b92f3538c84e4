package io.qonnect.agent.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.views.KubeObjectViewMapper;
import io.qonnect.agent.kubernetes.views.NonWorkloadViewMapper;
import io.qonnect.agent.observe.ComponentConditionEvaluator;
import io.qonnect.agent.observe.EventMessage;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.observe.ObservedComponentHealth;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The observed state of a cluster with one component, built from API server objects. The clock stands still until a
 * test moves it.
 */
public final class ClusterFixture {
    static final ComponentKey KEY = new ComponentKey(new AppKey("shop", "shop"), "web");
    static final Stamp STAMP = new Stamp(1, 2);
    private static final ObjectOwner OWNER = OwnershipLabeler.owner(KEY);
    private static final Instant BEGIN = Instant.parse("2026-01-01T10:00:00Z");

    private Instant now = BEGIN;
    public final ObservedCluster observed = new ObservedCluster(new Clock() {
        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    });
    private final Set<ObjectRef> refs = new LinkedHashSet<>();

    /** Sets the clock to this number of seconds after 10:00:00. */
    public ClusterFixture at(long seconds) {
        now = BEGIN.plus(Duration.ofSeconds(seconds));
        return this;
    }

    /** Adds a workload named x. Its controller has seen the newest generation unless the status says otherwise. */
    ClusterFixture workload(String apiVersion, String kind, String spec, String status) {
        observed.replicaSet(KubeObjectViewMapper.replicaSet(replicaSet()));
        ObjectNode object =
                marked("x", spec, (status.contains("observedGeneration") ? "" : "observedGeneration: 2, ") + status);
        observed.workload(KubeObjectViewMapper.workload(object, apiVersion, kind));
        refs.add(new ObjectRef(apiVersion, kind, "shop", "x"));
        return this;
    }

    /** Adds a Deployment with one pod. */
    public ClusterFixture deployment(int available) {
        return workload(
                "apps/v1",
                "Deployment",
                "replicas: 1",
                "replicas: 1, updatedReplicas: 1, readyReplicas: " + available + ", availableReplicas: " + available);
    }

    /** Adds an object of another kind, named x. */
    ClusterFixture object(String apiVersion, String kind, String status) {
        observed.object(NonWorkloadViewMapper.view(marked("x", "", status), apiVersion, kind));
        refs.add(new ObjectRef(apiVersion, kind, "shop", "x"));
        return this;
    }

    /** Adds a pod of the component. */
    ClusterFixture pod(String name, String controller, String labels, String spec, String status) {
        ObjectNode pod = marked(name, spec, status);
        ObjectNode metadata = pod.withObject("/metadata");
        metadata.withObject("/labels").setAll((ObjectNode) yaml("{" + labels + "}"));
        metadata.withArray("ownerReferences")
                .addObject()
                .put("controller", true)
                .put("name", controller);
        observed.pod(KubeObjectViewMapper.pod(pod));
        return this;
    }

    /** Adds the pod of a Deployment named x, with one container named web. */
    public ClusterFixture pod(String spec, String status) {
        return pod("x-1-a", "x-1", "pod-template-hash: '1'", "nodeName: n1, " + spec, status);
    }

    /** Adds a pod of an adopted Deployment named x, without QONNECT's labels. */
    ClusterFixture adoptedPod(String name, String status) {
        observed.pod(KubeObjectViewMapper.pod(
                yaml("{metadata: {name: " + name + ", namespace: shop, labels: {pod-template-hash: '7'},"
                        + " ownerReferences: [{controller: true, name: x-7}]}, spec: {nodeName: n1}, status: {" + status
                        + "}}")));
        return this;
    }

    /** Adds a pod that Camel K created for the integration named x, without QONNECT's labels. */
    ClusterFixture camelPod(String spec, String status) {
        observed.pod(KubeObjectViewMapper.pod(
                yaml("{metadata: {name: x-1-a, namespace: shop, labels: {camel.apache.org/integration: x}},"
                        + " spec: {nodeName: n1, " + spec + "}, status: {" + status + "}}")));
        return this;
    }

    private static ObjectNode replicaSet() {
        ObjectNode set = marked("x-1", "", "");
        set.withObject("/metadata")
                .withArray("ownerReferences")
                .addObject()
                .put("controller", true)
                .put("name", "x");
        return set;
    }

    /** Sets the Events of an object, the newest first. */
    ClusterFixture said(String kind, String name, EventMessage... events) {
        observed.eventsFor(
                new ObjectRef(kind.equals("Pod") || kind.endsWith("Claim") ? "v1" : "apps/v1", kind, "shop", name),
                List.of(events));
        return this;
    }

    static EventMessage warning(String reason, String message) {
        return new EventMessage(reason, message, true, BEGIN);
    }

    static EventMessage normal(String reason, String message) {
        return new EventMessage(reason, message, false, BEGIN);
    }

    public ObservedComponentHealth verdict() {
        return ComponentConditionEvaluator.of(observed, OWNER, STAMP, List.copyOf(refs));
    }

    private static ObjectNode marked(String name, String spec, String status) {
        ObjectNode object = (ObjectNode) yaml("{metadata: {name: " + name + ", namespace: shop, generation: 2}, spec: {"
                + spec + "}, status: {" + status + "}}");
        return new OwnershipLabeler("system").mark(object, KEY, STAMP);
    }

    private static JsonNode yaml(String text) {
        return StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }
}
