package io.qonnect.it.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.KubeMemberClusterApi;
import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.links.ClusterLinkApplier;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Turns Services into load balancers on a real API server, whose webhook claims only those that are created as such. */
@NeedsTools
@Tag("slow")
class LoadBalancerConversionIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String BALANCER = "LoadBalancer";

    @TempDir
    private static Path folder;

    private static Etcd etcd;
    private static KubeCluster cluster;
    private static LoadBalancerWebhook webhook;
    private static KubeMemberClusterApi api;
    private static int number;

    private final AppKey application = AppKey.parse("shop-" + ++number);
    private final OwnershipLabeler labels = new OwnershipLabeler("qonnect");
    private ComponentReconciler reconciler;
    private ClusterLinkApplier links;
    private boolean claimed = true;

    @BeforeAll
    static void start() throws IOException, ApiFailure {
        ExternalToolProvider.Kubernetes tools = ExternalToolProvider.ofUser().kubernetes(ProgressListener.SILENT);
        etcd = Etcd.start("etcd", tools.etcd(), folder.resolve("etcd"), Etcd.Options.TEST);
        cluster = KubeCluster.start(
                "one",
                0,
                new NodeSpec("worker", "6", "7160844288", "4114046976", Map.of()),
                etcd.endpoint(),
                tools,
                folder.resolve("one"),
                KubeOptions.TEST);
        webhook = new LoadBalancerWebhook(cluster.view(), folder.resolve("webhook"));
        Path kubeconfig = cluster.agentKubeconfig().resolveSibling("least-rights");
        Files.writeString(kubeconfig, LeastRights.only(cluster.view(), cluster.agentKubeconfig()));
        api = new KubeMemberClusterApi(KubeClients.of(kubeconfig).calls());
        api.inventories();
    }

    @AfterAll
    static void stop() {
        if (webhook != null) {
            webhook.close();
        }
        if (cluster != null) {
            cluster.close();
        }
        if (etcd != null) {
            etcd.close();
        }
    }

    @BeforeEach
    void createAnAgentAndAwaitTheWebhook() throws ApiFailure {
        reconciler = TestReconcilers.reconciler(api, labels);
        links = new ClusterLinkApplier(api, labels, application, Clock.systemUTC());
        api.createNamespace(application.namespace());
        await().atMost(TIMEOUT)
                .until(() -> api.changes()
                        .dryRunApply(service(BALANCER))
                        .path("spec")
                        .has("loadBalancerClass"));
    }

    @Test
    void aProviderTakesOverItsStandIn() throws ApiFailure {
        JsonNode standIn = link(service("ClusterIP"));

        assertClaimedAtTheSameAddress(run(1, service(BALANCER)), standIn);
    }

    @Test
    void aStandInGetsACopyBesideIt() throws ApiFailure {
        JsonNode standIn = link(service("ClusterIP"));

        assertClaimedAtTheSameAddress(link(service(BALANCER)), standIn);
    }

    @Test
    void anExportKeepsItsNodePort() throws ApiFailure {
        JsonNode before = link(export("NodePort"));
        link(export(BALANCER));
        links.invalidateCache();
        JsonNode after = link(export(BALANCER));

        assertClaimedAtTheSameAddress(after, before);
        assertThat(after.at("/spec/ports/0/nodePort")).isEqualTo(before.at("/spec/ports/0/nodePort"));
    }

    @Test
    void aNewVersionChangesTheTypeAndTheNextKeepsTheLoadBalancer() throws ApiFailure {
        JsonNode first = run(1, service("ClusterIP"));
        JsonNode second = run(2, service(BALANCER));
        ObjectNode changed = service(BALANCER);
        changed.withObject("/spec").put("sessionAffinity", "ClientIP");
        JsonNode third = run(3, changed);

        assertClaimedAtTheSameAddress(third, first);
        assertThat(third.at("/metadata/uid")).isEqualTo(second.at("/metadata/uid"));
    }

    @Test
    void aTypeThatWasChangedByHandIsPutBack() throws ApiFailure {
        JsonNode before = run(1, service(BALANCER));
        cluster.view().patch(ApiResource.SERVICES, application.namespace(), "web", yaml("{spec: {type: ClusterIP}}"));

        assertClaimedAtTheSameAddress(run(1, service(BALANCER)), before);
    }

    @Test
    void aServiceThatNoWebhookClaimsChangesInPlace() throws ApiFailure {
        claimed = false;
        JsonNode standIn = link(service("ClusterIP"));

        assertThat(run(1, service(BALANCER)).at("/metadata/uid")).isEqualTo(standIn.at("/metadata/uid"));
    }

    @Test
    void aFullQuotaOfServicesIsNoObstacle() throws ApiFailure {
        JsonNode before = link(export("ClusterIP"));
        limit("services: '1'");

        assertClaimedAtTheSameAddress(link(export(BALANCER)), before);
    }

    @Test
    void aServiceStaysIfItsLoadBalancerWouldBeRefused() throws ApiFailure {
        JsonNode before = link(export("ClusterIP"));
        limit("services.loadbalancers: '0'");

        assertThatThrownBy(() -> link(export(BALANCER))).isInstanceOf(ApiFailure.class);
        assertThat(api.get(ObjectRef.of(before))).contains(before);
    }

    private void limit(String hard) {
        cluster.view()
                .create(
                        new ApiResource("v1", "resourcequotas"),
                        application.namespace(),
                        yaml("{apiVersion: v1, kind: ResourceQuota, metadata: {name: limit}, spec: {hard: {%s}}}"
                                .formatted(hard)));
        ObjectNode another = service(BALANCER);
        another.withObject("/metadata").put("name", "another");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(() -> api.changes().dryRunApply(another))
                        .hasMessageContaining("exceeded quota"));
    }

    private static void assertClaimedAtTheSameAddress(JsonNode after, JsonNode before) {
        assertThat(after.at("/spec/loadBalancerClass").asText()).isEqualTo(LoadBalancerWebhook.CLASS);
        assertThat(after.at("/spec/clusterIP")).isEqualTo(before.at("/spec/clusterIP"));
    }

    private JsonNode link(ObjectNode service) throws ApiFailure {
        service.withObject("/metadata/labels").put(Links.LINK, "web");
        links.apply(TestRecords.links(application, new Stamp(7, 1), List.of(), List.of(service)));
        return api.get(ObjectRef.of(service)).orElseThrow();
    }

    private JsonNode run(long version, ObjectNode service) throws ApiFailure {
        Command command = Command.builder(
                        application.component("web"), new Stamp(7, version), version, Command.Action.Run)
                .replicas(1)
                .objects(List.of(service))
                .build();
        CommandOutcome outcome = reconciler.reconcile(command, api.inventory(application));
        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(CommandOutcome.Phase.Applied);
        return api.get(ObjectRef.of(service)).orElseThrow();
    }

    private ObjectNode export(String type) {
        ObjectNode export = service(type);
        export.withObject("/metadata/labels").put(Links.EXPORT, "web");
        return export;
    }

    private ObjectNode service(String type) {
        return yaml("""
                {apiVersion: v1, kind: Service, metadata: {name: web, namespace: %s, labels: {%s: '%s'}},
                 spec: {type: %s, selector: {app: web}, ports: [{name: http, port: 80}]}}""".formatted(application.namespace(), LoadBalancerWebhook.LABEL, claimed, type));
    }

    private static ObjectNode yaml(String text) {
        return (ObjectNode) StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }
}
