package io.qonnect.client.rights;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.manifest.AllowedKind;
import io.qonnect.kb.command.QuotaPolicy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class AgentRbacManifestsTest {
    private final List<JsonNode> objects =
            StrictDocumentParser.readAll(AgentRbacManifests.yaml().getBytes(StandardCharsets.UTF_8))
                    .orElseThrow()
                    .stream()
                    .map(LocatedValue::value)
                    .toList();

    @Test
    void consistOfNamespaceAndTwoAccounts() {
        assertThat(objects)
                .extracting(o -> o.path("kind").asText())
                .containsExactly(
                        "Namespace",
                        "ServiceAccount",
                        "ClusterRole",
                        "ClusterRoleBinding",
                        "Role",
                        "RoleBinding",
                        "Secret",
                        "ClusterRole",
                        "ClusterRoleBinding",
                        "ServiceAccount",
                        "ClusterRole",
                        "ClusterRoleBinding",
                        "Role",
                        "RoleBinding",
                        "Secret");
    }

    @Test
    void letWatchdogOnlyStopWorkloads() {
        assertThat(objects.get(10).at("/metadata/name").asText()).isEqualTo("qonnect-watchdog");
        JsonNode rules = objects.get(10).path("rules");
        assertThat(rules.valueStream().flatMap(rule -> rule.path("resources").valueStream()))
                .extracting(JsonNode::asText)
                .containsExactly("deployments", "statefulsets", "integrations", "pipes");
        assertThat(rules)
                .allSatisfy(rule -> assertThat(rule.path("verbs"))
                        .extracting(JsonNode::asText)
                        .containsExactly("list", "patch"));
        assertThat(objects.get(12).path("rules"))
                .singleElement()
                .satisfies(rule -> assertThat(rule.path("resources"))
                        .extracting(JsonNode::asText)
                        .containsExactly("leases"));
    }

    @Test
    void letAgentChangeOnlyItsOwnQuotas() {
        assertThat(objects.stream().flatMap(object -> object.path("rules").valueStream()))
                .filteredOn(rule -> rule.path("resources").toString().contains("resourcequotas")
                        && rule.path("verbs").toString().contains("patch"))
                .singleElement()
                .satisfies(rule -> assertThat(rule.path("resourceNames"))
                        .extracting(JsonNode::asText)
                        .containsExactly(QuotaPolicy.OBJECT_NAME));
    }

    @Test
    void coverAllKindsOfApplications() {
        for (AllowedKind kind : AllowedKind.all()) {
            assertThat(verbs(kind.group(), kind.plural()))
                    .as(kind.kind())
                    .contains("get", "create", "patch", "delete", "list", "watch")
                    .doesNotContain("*", "deletecollection");
        }
    }

    /**
     * Controllers that are built with Kubernetes' own tools contain a Role with these rights. The agent can create that
     * Role only if the agent has the rights itself.
     */
    @Test
    void allowGrantingLeaderElection() {
        String[] all = {"get", "list", "watch", "create", "update", "patch", "delete"};
        assertThat(verbs("coordination.k8s.io", "leases")).contains(all);
        assertThat(verbs("", "configmaps")).contains(all);
        assertThat(verbs("", "events")).contains("create", "patch");
    }

    @Test
    void allowNoEscalation() {
        assertThat(AgentRbacManifests.yaml())
                .doesNotContain(
                        "impersonate", "escalate", "bind\"", "pods/exec", "serviceaccounts/token", "nodes/proxy");
        assertThat(verbs("rbac.authorization.k8s.io", "clusterroles")).containsExactly("list");
        assertThat(verbs("", "nodes")).containsExactly("list", "watch");
    }

    @Test
    void nameOnlyExistingKinds() {
        assertThat(AllowedKind.all())
                .extracting(AllowedKind::kind)
                .contains("Deployment", "PersistentVolumeClaim")
                .doesNotContain("Custom");
        assertThat(verbs("", "customs")).containsExactly("list");
        assertThat(verbs("", "persistentvolumeclaims")).contains("watch");
    }

    @Test
    void usePluralsOfKubernetes() {
        assertThat(AllowedKind.all())
                .extracting(AllowedKind::plural)
                .contains("ingresses", "networkpolicies", "persistentvolumeclaims", "horizontalpodautoscalers");
    }

    private Set<String> verbs(String group, String resource) {
        Set<String> verbs = new TreeSet<>();
        for (JsonNode rule : objects.get(2).path("rules")) {
            if (has(rule.path("apiGroups"), group) && has(rule.path("resources"), resource)) {
                rule.path("verbs").forEach(v -> verbs.add(v.asText()));
            }
        }
        return verbs;
    }

    private static boolean has(JsonNode list, String text) {
        for (JsonNode item : list) {
            if (item.asText().equals(text) || item.asText().equals("*")) {
                return true;
            }
        }
        return false;
    }
}
