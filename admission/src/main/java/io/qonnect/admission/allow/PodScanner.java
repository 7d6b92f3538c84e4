package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.PodSecurityCheck;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Allowance;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the needs of a pod template. */
public final class PodScanner {
    private static final String SHARES_NODE = "its pods would reach out of their sandbox";

    /** The fields of a pod's spec. {@link PodSecurityCheck} restricts containers and security contexts further. */
    public static final SpecFieldTable FIELDS = new SpecFieldTable("pod")
            .harmless("""
                    activeDeadlineSeconds automountServiceAccountToken containers dnsConfig dnsPolicy enableServiceLinks
                    hostAliases hostUsers hostname hostnameOverride imagePullSecrets initContainers nodeSelector os
                    preemptionPolicy readinessGates resources restartPolicy schedulingGates securityContext serviceAccount
                    serviceAccountName setHostnameAsFQDN shareProcessNamespace subdomain terminationGracePeriodSeconds
                    topologySpreadConstraints""")
            .byList("affinity", PodScanner::scanAffinity)
            .byList("priorityClassName", PodScanner::scanPriorityClass)
            .byList("runtimeClassName", PodScanner::scanRuntimeClass)
            .byList("tolerations", PodScanner::scanTolerations)
            .byList("volumes", VolumeScanner::scanVolumes)
            .byName("nodeName", "its pods would bypass the scheduler and the taints of the node")
            .byName("resourceClaims", "its pods would take devices that all namespaces share")
            .byName("schedulerName", "another scheduler may ignore taints and priorities", "default-scheduler")
            .byName("schedulingGroup", "the group may have a priority of its own")
            .refused("ephemeralContainers", "Kubernetes takes them for running pods only")
            .refused("hostIPC", SHARES_NODE)
            .refused("hostNetwork", SHARES_NODE)
            .refused("hostPID", SHARES_NODE)
            .refused("overhead", "Kubernetes takes it from the runtime class")
            .refused("priority", "Kubernetes takes it from the priority class");

    private PodScanner() {}

    public static void scan(JsonNode template, NeedCollector needs) {
        AnnotationScanner.scanAnyObject(template, needs);
        FIELDS.scan(template.path("spec"), needs);
    }

    /**
     * Scans a template that the reader of applications does not know as one, and has therefore not checked against the
     * Pod Security profile.
     */
    public static void scanWithSecurity(JsonNode template, NeedCollector needs) {
        scan(template, needs);
        ValueChecks checks = new ValueChecks(new ProblemCollector());
        new PodSecurityCheck(checks).check(LocatedValue.withoutPosition(template.path("spec")));
        for (Problem problem : checks.problems().list()) {
            if (!FIELDS.classes().containsKey(problem.path())) {
                needs.add(Need.refused(
                        "pod." + problem.path(),
                        "has a pod template whose " + problem.path() + " " + problem.found(),
                        SHARES_NODE));
            }
        }
    }

    static void scanPriorityClass(JsonNode name, NeedCollector needs) {
        needs.add(Need.of(
                Allowance.PriorityClasses,
                name.asText(),
                "has the priority class " + SafeText.quoted(name.asText()),
                "its pods could preempt those of neighbours"));
    }

    static void scanRuntimeClass(JsonNode name, NeedCollector needs) {
        needs.add(Need.of(
                Allowance.RuntimeClasses,
                name.asText(),
                "has the runtime class " + SafeText.quoted(name.asText()),
                "the class decides the sandbox and the nodes of its pods"));
    }

    static void scanTolerations(JsonNode tolerations, NeedCollector needs) {
        for (JsonNode toleration : tolerations) {
            String key = toleration.path("key").asText();
            String reach = Stream.of("operator", "value", "effect")
                    .map(field -> toleration.path(field).asText())
                    .collect(Collectors.joining(":"));
            needs.add(Need.of(
                            Allowance.Tolerations,
                            key.isEmpty() ? Need.ALL : key,
                            key.isEmpty() ? "tolerates every taint" : "tolerates the taint " + SafeText.quoted(key),
                            "its pods could run on nodes that are reserved for others")
                    .withValue(reach));
        }
    }

    /** Scans the terms of pod affinity and anti-affinity. A term that repels a neighbour's pods keeps them off a node. */
    static void scanAffinity(JsonNode affinity, NeedCollector needs) {
        for (String type : List.of("podAffinity", "podAntiAffinity")) {
            for (JsonNode term : affinity.path(type).findParents("topologyKey")) {
                Stream.concat(
                                term.path("namespaces").valueStream().map(JsonNode::asText),
                                selectedNamespaces(term.path("namespaceSelector")))
                        .forEach(name -> needs.addNamespace(name, type, "has a " + type + " to pods in"));
            }
        }
    }

    /** Returns the namespaces that a selector can match. Only the label with the namespace's name bounds them. */
    private static Stream<String> selectedNamespaces(JsonNode selector) {
        String nameLabel = "kubernetes.io/metadata.name";
        if (!selector.isObject()) {
            return Stream.empty();
        }
        if (selector.path("matchLabels").has(nameLabel)) {
            return Stream.of(selector.path("matchLabels").path(nameLabel).asText());
        }
        return selector.path("matchExpressions")
                .valueStream()
                .filter(expression -> expression.path("key").asText().equals(nameLabel)
                        && expression.path("operator").asText().equals("In"))
                .findFirst()
                .map(expression -> expression.path("values").valueStream().map(JsonNode::asText))
                .orElseGet(() -> Stream.of(Need.ALL));
    }
}
