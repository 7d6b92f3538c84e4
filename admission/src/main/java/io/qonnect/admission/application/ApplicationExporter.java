package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.manifest.HookFilter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.IgnoredFields;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.RunSpec;
import io.qonnect.kb.application.ServiceLevel;
import io.qonnect.kb.application.StatedTraffic;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.ClusterLimit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts an accepted wish to an Application document, without what Intake has derived. Accepting the document under
 * the same tenant gives the same spec, with bit-identical weights.
 */
public final class ApplicationExporter {
    private ApplicationExporter() {}

    /** Returns the application's document, with the objective weights of its spec. */
    public static ObjectNode document(AppKey key, ApplicationSpec spec) {
        return document(key, spec, spec.qos().weights());
    }

    /** Returns the application's document, with the given objective weights in place of its own. */
    public static ObjectNode document(AppKey key, ApplicationSpec accepted, Map<Objective, Double> weights) {
        ApplicationSpec spec = ClusterLimit.markDerived(accepted, List.of());
        ObjectNode document = head(key);
        spec.labels()
                .forEach(
                        (name, value) -> document.withObject("/metadata/labels").put(name, value));
        spec.movesByHand()
                .forEach((component, cluster) ->
                        document.withObject("/metadata/annotations").put(MoveAnnotations.PREFIX + component, cluster));
        ObjectNode body = document.putObject("spec");
        ArrayNode components = body.putArray("components");
        spec.components().stream().filter(c -> !EntrySplitter.isSplitOff(c)).forEach(c -> {
            ObjectNode at = components.addObject();
            writeComponent(at, c);
            EntryFieldWriter.write(at, spec, c);
        });
        spec.components()
                .forEach(component -> component
                        .namespaceLabels()
                        .forEach((name, value) ->
                                body.withObjectProperty("namespaceLabels").put(name, value)));
        if (spec.ordersHooks()) {
            body.put("hooks", HookFilter.ORDERED);
        }
        if (!spec.claims().isEmpty()) {
            ObjectNode claims = body.putObject("claims");
            spec.claims().forEach((name, policy) -> claims.put(name, policy.name()));
        }
        writeQos(body.putObject("qos"), spec.qos(), weights);
        ObjectNode failover =
                body.putObject("failover").put("fencing", spec.fencing().name());
        failover.putObject("cluster").put("tolerationSeconds", spec.tolerationSeconds());
        body.putObject("rescheduling")
                .put("minImprovementPercent", spec.minImprovementPercent())
                .put("cooldown", spec.cooldownSeconds() + "s");
        SpreadFieldWriter.writeRollout(body, spec.rollout());
        return document;
    }

    /** Returns a document with only the API version, kind and metadata. */
    public static ObjectNode head(AppKey key) {
        ObjectNode document = Json.mapper().createObjectNode();
        document.put("apiVersion", ApplicationReader.API_VERSION).put("kind", ApplicationReader.KIND);
        ObjectNode metadata = document.putObject("metadata").put("name", key.name());
        if (!key.namespace().equals(key.name())) {
            metadata.put("namespace", key.namespace());
        }
        return document;
    }

    /** Writes a component. Replicas and requests are not written, since they are part of the workloads. */
    private static void writeComponent(ObjectNode at, ComponentSpec component) {
        at.put("name", component.name());
        if (!component.tiers().isEmpty()) {
            writeTexts(at, "tier", component.tiers().stream().map(Tier::name).toList());
        }
        SpreadFieldWriter.writeSpread(at, component.spread());
        DataFieldWriter.write(at, component);
        if (!component.connectivity().isEmpty()
                || !component.foreignServices().isEmpty()
                || !component.addresses().isEmpty()) {
            ArrayNode edges = at.putArray("connectivity");
            component.connectivity().forEach(e -> writeEdge(edges.addObject(), e));
            component
                    .foreignServices()
                    .forEach(service -> edges.addObject()
                            .put("application", service.application().toString())
                            .put("service", service.service()));
            component
                    .addresses()
                    .forEach(called -> limit(edges.addObject().put("address", called.address()), called.maxLatency()));
        }
        ClusterAffinity affinity = component.affinity().asWritten();
        if (!affinity.equals(ClusterAffinity.ANY)) {
            writeAffinity(at.putObject("placement").putObject("clusterAffinity"), affinity);
        }
        if (component.startDeadlineSeconds() != null) {
            at.put("startDeadline", component.startDeadlineSeconds() + "s");
        }
        Optional.ofNullable(component.run()).ifPresent(run -> writeRun(at.putObject("run"), run));
        if (component.adopt()) {
            at.put("adopt", true);
        }
        ServiceLevel level = component.serviceLevel();
        if (level != null) {
            writeServiceLevel(at.putObject("serviceLevel"), level);
        }
        component
                .ignoreDifferences()
                .forEach(fields ->
                        writeIgnoredFields(at.withArray("ignoreDifferences").addObject(), fields));
        if (!component.overrides().isEmpty()) {
            at.set("overrides", Json.mapper().valueToTree(component.overrides()));
        }
        at.putArray("manifests").addAll(GeneratedServiceRemover.remove(DataFieldWriter.manifestsAsWritten(component)));
    }

    private static void writeRun(ObjectNode at, RunSpec run) {
        at.put("finishBy", Objects.toString(run.finishBy(), run.withinSeconds() + "s"))
                .put("takes", run.takesSeconds() + "s");
        Optional.ofNullable(run.countedFrom()).ifPresent(time -> at.put("countedFrom", time.toString()));
    }

    private static void writeIgnoredFields(ObjectNode at, IgnoredFields fields) {
        at.put("kind", fields.kind());
        if (fields.name() != null) {
            at.put("name", fields.name());
        }
        writeTexts(at, "jsonPointers", fields.jsonPointers());
        if (fields.onMove() != IgnoredFields.OnMove.Wait) {
            at.put("onMove", fields.onMove().name());
        }
    }

    private static void writeServiceLevel(ObjectNode at, ServiceLevel level) {
        level.limits()
                .forEach((metric, limit) ->
                        at.put(ServiceLevel.FIELDS.get(metric), ServiceLevel.formatExact(metric, limit)));
        at.put("window", level.window());
    }

    private static void writeEdge(ObjectNode at, Dependency dependency) {
        limit(
                at.put("target", dependency.target())
                        .put("service", dependency.service())
                        .put("port", dependency.port()),
                dependency.maxLatency());
        StatedTraffic traffic = dependency.traffic();
        if (traffic != null) {
            writeTraffic(at, traffic);
        }
    }

    private static void writeTraffic(ObjectNode at, StatedTraffic traffic) {
        if (traffic.total() != null) {
            at.put("traffic", traffic.total().text());
            return;
        }
        ObjectNode directions = at.putObject("traffic");
        if (traffic.requests() != null) {
            directions.put("requests", traffic.requests().text());
        }
        if (traffic.responses() != null) {
            directions.put("responses", traffic.responses().text());
        }
    }

    private static void limit(ObjectNode at, Dependency.@Nullable Limit limit) {
        if (limit != null) {
            at.put("maxLatency", limit.text()).put("enforcement", limit.preferred() ? "Preferred" : "Required");
        }
    }

    private static void writeAffinity(ObjectNode at, ClusterAffinity affinity) {
        writeTexts(at, "clusterNames", affinity.clusterNames());
        if (!affinity.matchLabels().isEmpty()) {
            ObjectNode labels = at.putObject("labelSelector").putObject("matchLabels");
            affinity.matchLabels().forEach(labels::put);
        }
        writeTexts(at, "exclude", affinity.exclude());
    }

    private static void writeTexts(ObjectNode at, String field, List<String> texts) {
        if (!texts.isEmpty()) {
            ArrayNode list = at.putArray(field);
            texts.forEach(list::add);
        }
    }

    private static void writeQos(ObjectNode at, QosSpec qos, Map<Objective, Double> weights) {
        ObjectNode all = at.putObject("weights");
        weights.forEach((objective, weight) -> all.put(objective.name(), weight));
        at.put("algorithm", qos.algorithm().name());
        if (!qos.constraints().isEmpty()) {
            ArrayNode constraints = at.putArray("constraints");
            qos.constraints().forEach(c -> writeConstraint(constraints.addObject(), c));
        }
        if (!qos.moreIsBetter().isEmpty()) {
            qos.moreIsBetter().forEach(at.putArray("moreIsBetter")::add);
        }
        at.put("whenUnknown", qos.whenUnknown().name());
    }

    private static void writeConstraint(ObjectNode at, Constraint constraint) {
        at.put("metric", constraint.metric())
                .put("op", constraint.op().name())
                .put("value", constraint.text())
                .put("enforcement", constraint.preferred() ? "Preferred" : "Required");
    }
}
