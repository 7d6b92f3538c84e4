package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The kinds of objects that an application may have, in the order in which they are applied. */
public enum ManifestKind {
    ServiceAccount("v1"),
    Role("rbac.authorization.k8s.io/v1"),
    RoleBinding("rbac.authorization.k8s.io/v1"),
    Secret("v1"),
    ConfigMap("v1"),
    PersistentVolumeClaim("v1"),
    Service("v1"),
    NetworkPolicy("networking.k8s.io/v1"),
    PodDisruptionBudget("policy/v1"),
    StatefulSet("apps/v1", "spec", "template"),
    Deployment("apps/v1", "spec", "template"),
    DaemonSet("apps/v1", "spec", "template"),
    Job("batch/v1", "spec", "template"),
    CronJob("batch/v1", "spec", "jobTemplate", "spec", "template"),
    HorizontalPodAutoscaler("autoscaling/v2"),
    Ingress("networking.k8s.io/v1"),

    /** A reusable Camel K route template. Of Camel K's kinds, only {@link #Integration} and {@link #Pipe} run pods. */
    Kamelet("camel.apache.org/v1"),
    Integration("camel.apache.org/v1", "spec", "template"),
    Pipe("camel.apache.org/v1"),

    /** A custom resource. The agent checks whether the cluster serves the kind, and whether the kind is namespaced. */
    Custom("", "spec", "template");

    /** API groups of Kubernetes itself. Groups without a dot, such as apps, belong to Kubernetes, too. */
    private static final Pattern OWN_GROUP = Pattern.compile("(admissionregistration|apiextensions|apiregistration"
            + "|authentication|authorization|certificates|coordination|discovery|events|flowcontrol\\.apiserver"
            + "|internal\\.apiserver|metrics|networking|node|rbac\\.authorization|resource|scheduling|storage"
            + "|storagemigration)\\.k8s\\.io|qonnect\\.io|.*\\.qonnect\\.io");

    private static final Pattern CUSTOM =
            Pattern.compile("[a-z0-9][-a-z0-9]{0,62}(\\.[a-z0-9][-a-z0-9]{0,62}){1,8}/v[a-z0-9]{1,30}");

    private final String apiVersion;
    private final String templatePath;

    ManifestKind(String apiVersion, String... templatePath) {
        this.apiVersion = apiVersion;
        this.templatePath = String.join("/", templatePath);
    }

    /** Returns the preferred apiVersion; others may be accepted. */
    public String apiVersion() {
        return apiVersion;
    }

    public boolean isWrittenIn(String version) {
        return apiVersion.equals(version)
                || this == Custom
                || (this == HorizontalPodAutoscaler && version.equals("autoscaling/v1"));
    }

    /**
     * Looks up a kind. An unlisted third-party kind is {@link #Custom}, even if it has a built-in name, as Knative's
     * Service does. Returns empty for a kind that applications must not contain, such as Namespace.
     */
    public static Optional<ManifestKind> of(String apiVersion, String name) {
        Optional<ManifestKind> known = Arrays.stream(values())
                .filter(k -> k != Custom && k.name().equals(name))
                .findFirst();
        boolean others = CUSTOM.matcher(apiVersion).matches()
                && !OWN_GROUP.matcher(group(apiVersion)).matches();
        return others
                ? Optional.of(known.filter(k -> k.apiVersion.equals(apiVersion)).orElse(Custom))
                : known;
    }

    /** Whether the kind belongs to a group outside Kubernetes. */
    public boolean isThirdParty() {
        return this == Custom || this == Kamelet || isIntegration();
    }

    /** Whether Camel K runs objects of this kind. */
    public boolean isIntegration() {
        return this == Integration || this == Pipe;
    }

    /** Returns the names of all kinds that match a condition. */
    public static Set<String> names(Predicate<ManifestKind> holds) {
        return Arrays.stream(values())
                .filter(kind -> kind != Custom && holds.test(kind))
                .map(ManifestKind::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    public static String group(String apiVersion) {
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    public static String allowed() {
        return Arrays.stream(values())
                        .filter(k -> k != Custom)
                        .map(ManifestKind::name)
                        .sorted()
                        .collect(Collectors.joining(", "))
                + " and kinds of other groups that its cluster serves";
    }

    /** Whether objects of this kind run a number of replicas. */
    public boolean hasReplicas() {
        return this == Deployment || this == StatefulSet;
    }

    /**
     * Whether the object's own spec, such as a Job's parallelism, sets its pod count instead of the component's
     * replicas.
     */
    public boolean countsItsOwnPods() {
        return this == Job || this == CronJob || isIntegration();
    }

    /**
     * Whether this kind is allowed in an application that must never run twice ({@code fencing: Strict}). When a
     * cluster is cut off, a local watchdog process scales such applications to zero. So a kind is allowed only if it
     * can be scaled to zero, or is known to start no pods.
     */
    public boolean canBeFenced() {
        return hasReplicas()
                || isIntegration()
                || this == Kamelet
                || (!hasTemplate() && this != HorizontalPodAutoscaler && !isThirdParty());
    }

    /**
     * Whether the pods of this kind count towards the component's request. The pods of a DaemonSet do not count,
     * because their number depends on the cluster.
     */
    public boolean countsAsRequest() {
        return (hasTemplate() && this != DaemonSet) || isIntegration();
    }

    /** Whether objects of this kind run pods. The health of such an object depends on its pods. */
    public boolean isWorkload() {
        return hasTemplate() && this != CronJob;
    }

    /**
     * Whether objects of this kind run their pods for as long as they exist, and replace the pods when the template
     * changes.
     */
    public boolean isLongRunning() {
        return isWorkload() && this != Job;
    }

    /** Whether an object of this kind is healthy as soon as it exists. */
    public boolean isHealthyOnceCreated() {
        return !isWorkload() && !isThirdParty() && this != PersistentVolumeClaim;
    }

    /** Whether deleting an object of this kind could break pods that are still serving, or cut off their clients. */
    public boolean isNeededToServe() {
        return this == ConfigMap || this == Secret || this == Service || this == ServiceAccount || this == Ingress;
    }

    /** Whether the kind requires a pod template. */
    public boolean hasTemplate() {
        return !templatePath.isEmpty() && !isThirdParty();
    }

    /** Whether a move with data can stop the pods of this kind, and keep them from starting on old claims. */
    public boolean movesWithData() {
        return hasReplicas() || this == CronJob;
    }

    /** Returns the kind of a manifest; empty if applications must not contain it. */
    public static Optional<ManifestKind> ofManifest(JsonNode manifest) {
        return of(manifest.path("apiVersion").asText(), manifest.path("kind").asText());
    }

    /** Returns the pod template of a manifest; a missing node if it has none. */
    public static JsonNode podTemplate(JsonNode manifest) {
        return ofManifest(manifest)
                .filter(ManifestKind::hasTemplate)
                .map(kind -> manifest.at("/" + kind.templatePath))
                .orElse(MissingNode.getInstance());
    }

    /** Returns the fields that lead to the pod template of an object of this kind; empty = the kind has none. */
    public Optional<String[]> templatePath() {
        return templatePath.isEmpty() ? Optional.empty() : Optional.of(templatePath.split("/", -1));
    }
}
