package io.qonnect.agent.reconcile.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Labels and annotation with which the agent recognizes its objects. */
public final class OwnershipLabeler {
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";
    public static final String QONNECT = "qonnect";
    public static final String APPLICATION = "qonnect.io/application";
    public static final String COMPONENT = LinkLabels.COMPONENT;
    public static final String SYSTEM = "qonnect.io/system";
    public static final String STAMP = "qonnect.io/stamp";

    /**
     * Annotation of an object that was left running. The value names the installation and the application that owned
     * the object.
     */
    private static final String RELEASED_BY = "qonnect.io/released-by";

    /**
     * Labels of the namespaces that the agent creates. The labels mark QONNECT as the owner, and make the cluster's Pod
     * Security admission reject any pod that could escape its sandbox, whoever creates the pod. The reasons are
     * explained in docs/development/decisions.md.
     */
    public static final Map<String, String> NAMESPACE_LABELS =
            Map.of(MANAGED_BY, QONNECT, "pod-security.kubernetes.io/enforce", "baseline");

    /**
     * Path of the pod template in each built-in workload; in other kinds a field named template means something else.
     */
    private static final Map<String, String> TEMPLATES = Map.of(
            "apps/Deployment", "/spec/template",
            "apps/StatefulSet", "/spec/template",
            "apps/DaemonSet", "/spec/template",
            "batch/Job", "/spec/template",
            "batch/CronJob", "/spec/jobTemplate/spec/template");

    private static final String RUN_LABELS = "/spec/jobTemplate/metadata/labels";

    private final String systemId;

    public OwnershipLabeler(String systemId) {
        this.systemId = systemId;
    }

    /**
     * Returns a copy of the object with labels that name its owner, and an annotation that identifies the command
     * ({@code stamp}). The pod template gets only the owner's labels. The annotation would restart the pods with every
     * command, and the managed-by label could break a user's selector.
     */
    public ObjectNode mark(JsonNode object, ComponentKey component, Stamp stamp) {
        ObjectNode marked = object.deepCopy();
        ObjectNode metadata = marked.withObject("/metadata");
        label(metadata.withObject("/labels").put(MANAGED_BY, QONNECT), component);
        metadata.withObject("/annotations").put(STAMP, stamp.text());
        ObjectRef ref = ObjectRef.of(object);
        if (ref.apiVersion().equals("v1") && ref.kind().equals("Secret")) {
            encodeStringData(marked);
        }
        String template = template(ref);
        if (template != null && marked.at(template).isObject()) {
            label(marked.withObject(template + "/metadata/labels"), component);
        }
        // also label a CronJob's Job template if it has labels of its own, because Jobs inherit the pod template's
        // labels only when the Job template has none
        if (ref.kind().equals("CronJob")
                && template != null
                && !marked.at(RUN_LABELS).isEmpty()) {
            label(marked.withObject(RUN_LABELS), component);
        }
        return marked;
    }

    /**
     * Returns a cross-cluster link object with the labels for the apply. The labels name the application as the owner,
     * but no component.
     */
    public ObjectNode markLink(JsonNode object, AppKey application) {
        ObjectNode marked = object.deepCopy();
        marked.withObject("/metadata/labels")
                .put(MANAGED_BY, QONNECT)
                .put(APPLICATION, application.name())
                .put(SYSTEM, systemId);
        return marked;
    }

    /** Returns whether a live object belongs to this application and to this installation. */
    public boolean isOf(JsonNode live, AppKey application) {
        return ownerOf(live).application().equals(application.name()) && belongsToInstallation(live);
    }

    /** Returns whether a live object was last applied for any component of this application. */
    public boolean belongsToAnyComponent(JsonNode live, AppKey application) {
        return isOf(live, application) && !ownerOf(live).component().isEmpty();
    }

    /**
     * Returns the metadata patch that removes QONNECT's labels and the {@link #STAMP} annotation from an object, so
     * that no agent or watchdog manages the object any more.
     */
    public ObjectNode releasing(JsonNode live, AppKey application) {
        ObjectNode metadata = Json.mapper().createObjectNode();
        ObjectNode labels = metadata.putObject("labels").putNull(MANAGED_BY);
        live.at("/metadata/labels").properties().stream()
                .map(Map.Entry::getKey)
                .filter(key -> key.startsWith("qonnect.io/"))
                .forEach(labels::putNull);
        metadata.putObject("annotations").putNull(STAMP).put(RELEASED_BY, systemId + "/" + application.name());
        return metadata;
    }

    /**
     * Returns whether this application once owned a live object and released the object instead of deleting it. The
     * application may take such an object back.
     */
    public boolean isReleasedBy(JsonNode live, AppKey application) {
        return !live.at("/metadata/labels").has(SYSTEM)
                && live.at("/metadata/annotations")
                        .path(RELEASED_BY)
                        .asText()
                        .equals(systemId + "/" + application.name());
    }

    /** Returns whether a live object belongs to the cross-cluster links of this application. */
    public boolean isLinkOf(JsonNode live, AppKey application) {
        return isOf(live, application) && live.path("metadata").path("labels").has(Links.LINK);
    }

    /** Returns the path of the pod template; null = the kind has none. */
    public static @Nullable String template(ObjectRef ref) {
        return TEMPLATES.get(ref.group() + "/" + ref.kind());
    }

    /**
     * Moves the {@code stringData} values of a Secret to {@code data}, where the server stores them. If
     * {@code stringData} were applied, the server would record no owner for the stored values: a key that a later
     * manifest omits would stay, and changes by others would not be noticed.
     */
    public static void encodeStringData(ObjectNode secret) {
        JsonNode texts = secret.path("stringData");
        JsonNode data = secret.path("data");
        boolean valid = texts.isObject() && (data.isObject() || data.isMissingNode() || data.isNull());
        for (JsonNode text : texts) {
            valid &= text.isTextual();
        }
        // an invalid Secret is left unchanged for the server to refuse
        if (valid) {
            ObjectNode encoded = secret.withObject("/data");
            texts.properties()
                    .forEach(text -> encoded.put(
                            text.getKey(),
                            Base64.getEncoder()
                                    .encodeToString(text.getValue().asText().getBytes(StandardCharsets.UTF_8))));
            secret.remove("stringData");
        }
    }

    /** Makes the uid and version of the object that was read a precondition of the apply. */
    public static void expect(ObjectNode marked, JsonNode read) {
        JsonNode metadata = read.path("metadata");
        marked.withObject("/metadata")
                .put("uid", metadata.path("uid").asText())
                .put("resourceVersion", metadata.path("resourceVersion").asText());
    }

    private void label(ObjectNode labels, ComponentKey component) {
        labels.put(APPLICATION, component.application().name())
                .put(COMPONENT, component.component())
                .put(SYSTEM, systemId);
    }

    /** Returns whether an object is labelled as created by an agent. */
    public static boolean isOurs(JsonNode object) {
        return object.path("metadata").path("labels").path(MANAGED_BY).asText().equals(QONNECT);
    }

    /** Returns whether a namespace still has the labels that it was created with. */
    public static boolean hasOriginalLabels(JsonNode namespace) {
        JsonNode labels = namespace.path("metadata").path("labels");
        return NAMESPACE_LABELS.entrySet().stream()
                .allMatch(label -> labels.path(label.getKey()).asText().equals(label.getValue()));
    }

    /** Returns the owner that an object's labels name. */
    public static ObjectOwner ownerOf(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        JsonNode labels = metadata.path("labels");
        boolean managed = labels.has(SYSTEM);
        return new ObjectOwner(
                metadata.path("namespace").asText(),
                managed ? labels.path(APPLICATION).asText() : "",
                managed ? labels.path(COMPONENT).asText() : "");
    }

    /** Returns the label selector for the pods of a component. */
    public static String selector(ComponentKey component) {
        return APPLICATION + "=" + component.application().name() + "," + COMPONENT + "=" + component.component();
    }

    /** Returns the owner that the labels of a component's objects name. */
    public static ObjectOwner owner(ComponentKey component) {
        return new ObjectOwner(
                component.application().namespace(), component.application().name(), component.component());
    }

    /** Returns whether a live object was last applied by the command that {@code stamp} identifies. */
    public boolean hasStamp(JsonNode live, Stamp stamp) {
        return live.path("metadata").path("annotations").path(STAMP).asText().equals(stamp.text());
    }

    /**
     * Returns the sequence number ({@link Stamp}) of the command that last applied a live object. Returns
     * {@link Stamp#NONE}, the lowest one, if the annotation is missing or invalid.
     */
    public Stamp stampOf(JsonNode live) {
        try {
            return Stamp.parse(
                    live.path("metadata").path("annotations").path(STAMP).asText());
        } catch (IllegalArgumentException unreadable) {
            return Stamp.NONE;
        }
    }

    /** Returns whether a live object belongs to this component and to this installation. */
    public boolean isOf(JsonNode live, ComponentKey component) {
        return ownerOf(live).equals(owner(component)) && belongsToInstallation(live);
    }

    /** Returns whether a live object belongs to any component of this installation. */
    public boolean belongsToInstallation(JsonNode live) {
        return live.path("metadata").path("labels").path(SYSTEM).asText().equals(systemId);
    }

    public String systemId() {
        return systemId;
    }

    /** Returns the labels that make an object a component's. */
    public ObjectNode labelsOf(ComponentKey component) {
        ObjectNode labels = Json.mapper().createObjectNode().put(MANAGED_BY, QONNECT);
        label(labels, component);
        return labels;
    }
}
