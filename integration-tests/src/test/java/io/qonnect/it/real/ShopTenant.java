package io.qonnect.it.real;

import static io.qonnect.it.real.InstallationSite.CLOUD;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.process.Folders;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** A tenant that applies a sealed file to the hub. Its application runs in the two cheapest clusters, behind an entry that stays. */
final class ShopTenant {
    static final AppKey APPLICATION = AppKey.parse("shop");
    static final String WEB = "web";

    private static final String DOCUMENT = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: shop, namespace: shop}
            spec:
              qos: {algorithm: Proportional, weights: {cost: 9, carbon: 1}}
              rollout: {waves: [1], soak: 10s, onFailure: Rollback}
              startDeadline: 90s
              components:
              - name: web
                spread: {clusters: 2, across: zone}
                entry: {policy: Stays, cluster: %s}
                manifests:
                - apiVersion: v1
                  kind: Secret
                  metadata: {name: web}
                  stringData:
                    PASSWORD: %s
                - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}}
                - apiVersion: apps/v1
                  kind: Deployment
                  metadata: {name: web}
                  spec:
                    selector: {matchLabels: {app: web}}
                    template:
                      metadata: {labels: {app: web}}
                      spec:
                        containers:
                        - name: web
                          image: nginx:1.29
                          env: [{name: FAULT, value: "%s"}]
                          envFrom: [{secretRef: {name: web}}]
                          resources: {requests: {cpu: 100m, memory: 32Mi}}
                          readinessProbe: {httpGet: {path: /health, port: 80}, periodSeconds: 1, timeoutSeconds: 5}
            """;

    private final RecommendedInstallation installation;
    private final ClusterApiClient hub;

    /** Creates the tenant, and returns when its application is ready. */
    ShopTenant(RecommendedInstallation installation) {
        this.installation = installation;
        this.hub = installation.site.cluster(CLOUD).view();
        installation.operator.run("""
                kubectl create namespace shop
                kubectl label namespace shop qonnect.io/applications=allowed
                kubectl -n shop create rolebinding team --clusterrole qonnect-team --group shop
                qonnect set tenant shop --hosts shop.example.org --cpu 8 --memory 16Gi
                """);
        publishNewPassword();
    }

    /** Rolls out a version with another password, and checks that the clusters got it. */
    void publishNewPassword() {
        String password = apply("none");
        awaitCondition("Ready");
        awaitRest();
        for (Copy copy : copies()) {
            assertThat(installation
                            .team
                            .with(
                                    "KUBECONFIG",
                                    installation.site.cluster(copy.cluster()).kubeconfig())
                            .run("kubectl -n shop get secret web -o jsonpath={.data.PASSWORD} | base64 -d | grep -c "
                                    + password))
                    .startsWith("1");
        }
    }

    /** Publishes a version whose pods end at once, and returns when it has been rolled back. */
    void publishBadVersion() {
        apply("exit:0s");
        awaitCondition("Stalled");
        assertThat(installation.team.run("kubectl -n shop get qapp shop -o jsonpath={.status.rollout}"))
                .contains("RolledBack");
    }

    private String apply(String fault) {
        String password = UUID.randomUUID().toString();
        Folders.write(installation.team.folder().resolve("shop.yaml"), DOCUMENT.formatted(CLOUD, password, fault));
        installation.operator.run("qonnect keys public > federation.pub");
        installation.team.run("""
                qonnect seal -f shop.yaml --in-place --public-key federation.pub
                kubectl --as ann --as-group shop apply -f shop.yaml
                """);
        assertThat(resource().toString()).doesNotContain(password);
        return password;
    }

    private void awaitCondition(String type) {
        installation.await("the shop is " + type, () -> {
            JsonNode resource = resource();
            return resource.at("/status/observedGeneration").equals(resource.at("/metadata/generation"))
                    && resource.at("/status/conditions")
                            .valueStream()
                            .anyMatch(
                                    condition -> condition.path("type").asText().equals(type)
                                            && condition.path("status").asText().equals("True"));
        });
    }

    private JsonNode resource() {
        return hub.get(LocalHubCluster.APPLICATIONS, APPLICATION.namespace(), APPLICATION.name())
                .orElseThrow();
    }

    /** Waits until the application serves in exactly these clusters. */
    void awaitServingIn(Set<String> clusters) {
        installation.await(
                "the shop serves in " + clusters,
                () -> copies().stream()
                        .filter(copy -> copy.state() == CopyState.Serving)
                        .map(Copy::cluster)
                        .collect(Collectors.toSet())
                        .equals(clusters));
    }

    /** Waits until no copy starts or drains. */
    void awaitRest() {
        installation.await(
                "the shop is at rest", () -> copies().stream().allMatch(copy -> copy.state() == CopyState.Serving));
    }

    private List<Copy> copies() {
        return installation
                .view()
                .decisionState()
                .decision(APPLICATION)
                .orElseThrow()
                .copiesOf(WEB);
    }

    /** Returns the node port at which users reach the entry. */
    int entryPort() {
        return hub.get(ApiResource.SERVICES, APPLICATION.namespace(), WEB)
                .orElseThrow()
                .at("/spec/ports/0/nodePort")
                .asInt();
    }

    List<String> podAddresses(String cluster) {
        return installation
                .site
                .cluster(cluster)
                .view()
                .list(ApiResource.PODS, APPLICATION.namespace(), "app=web")
                .stream()
                .map(pod -> pod.at("/status/podIP").asText())
                .toList();
    }
}
