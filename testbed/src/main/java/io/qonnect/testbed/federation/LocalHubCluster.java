package io.qonnect.testbed.federation;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.gateway.hub.HubSettings;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A hub on this machine: a real Kubernetes control plane that holds Application and Tenant resources. The hub has the chart's CustomResourceDefinitions, and a validating webhook on the loopback interface.
 */
public final class LocalHubCluster implements AutoCloseable {
    public static final ApiResource APPLICATIONS = new ApiResource(ApplicationReader.API_VERSION, "applications");
    public static final ApiResource TENANTS = new ApiResource(ApplicationReader.API_VERSION, "tenants");
    public static final ApiResource DEFINITIONS =
            new ApiResource("apiextensions.k8s.io/v1", "customresourcedefinitions");

    /**
     * The cluster index from which the hub's IP address ranges are derived. The index is above those of all member
     * clusters.
     */
    private static final int INDEX = 119;

    private final Etcd etcd;
    private final KubeCluster cluster;
    private final Path tls;
    private final int webhookPort = PortAllocator.free();
    private boolean namesUsers;

    private LocalHubCluster(Etcd etcd, KubeCluster cluster, Path tls) {
        this.etcd = etcd;
        this.cluster = cluster;

        this.tls = tls;
    }

    /** Starts a hub; returns when it accepts Application resources. */
    public static LocalHubCluster start(Path folder, KubeOptions options, ProgressListener progress) {
        ExternalToolProvider.Kubernetes programs = ExternalToolProvider.ofUser().kubernetes(progress);
        Etcd etcd = Etcd.start("hub-etcd", programs.etcd(), folder.resolve("etcd"), Etcd.Options.TEST);
        KubeCluster cluster = null;
        try {
            cluster = KubeCluster.start(
                    "hub",
                    INDEX,
                    new NodeSpec("hub", "1", "1Gi", "1Gi", Map.of()),
                    etcd.endpoint(),
                    programs,
                    folder,
                    options);
            LocalHubCluster hub = new LocalHubCluster(etcd, cluster, Folders.create(folder.resolve("webhook")));
            hub.define();
            hub.registerAdmission(progress);
            return hub;
        } catch (RuntimeException failed) {
            Optional.ofNullable(cluster).ifPresent(KubeCluster::close);
            etcd.close();
            throw failed;
        }
    }

    /** Creates the CustomResourceDefinitions, and waits until they are served. */
    public void define() {
        define("application");
        define("tenant");
    }

    /** Creates the CustomResourceDefinition of one kind, given in lower case, and waits until it is served. */
    public void define(String kind) {
        cluster.view()
                .create(
                        DEFINITIONS,
                        null,
                        StrictDocumentParser.readAll(Folders.resource(LocalHubCluster.class, kind + "-crd.yaml")
                                        .getBytes(StandardCharsets.UTF_8))
                                .orElseThrow()
                                .get(0)
                                .value());
        ReadinessWaiter.await(
                cluster.processes().get(0),
                Duration.ofMinutes(1),
                () -> cluster.view().get(DEFINITIONS, null, kind + "s.qonnect.io").stream()
                        .flatMap(stored -> stored.at("/status/conditions").valueStream())
                        .anyMatch(condition -> condition.path("type").asText().equals("Established")
                                && condition.path("status").asText().equals("True")));
    }

    /** Registers the chart's webhooks and admission policies. Kubernetes serves policies from 1.30 on. */
    private void registerAdmission(ProgressListener progress) {
        HubAdmissionRegistrar registrar = new HubAdmissionRegistrar(cluster.view(), webhookPort, tls);
        registrar.registerValidatingWebhooks();
        namesUsers = registrar.registerPolicies();
        if (namesUsers) {
            registrar.registerAuthorWebhook();
        } else {
            progress.step(
                    "the hub is too old for admission policies, so only a running gateway notices --cascade=orphan, and authors are field managers");
        }
    }

    /** Returns the settings with which a gateway mirrors this cluster's Application resources to Kafka. */
    public Map<String, String> environment() {
        return Map.of(
                HubSettings.NAME,
                "main",
                HubSettings.KUBECONFIG,
                cluster.kubeconfig().toString(),
                HubSettings.WEBHOOK_ADDRESS,
                "127.0.0.1:" + webhookPort,
                HubSettings.AUTHOR,
                namesUsers ? "user" : "manager",
                HubSettings.WEBHOOK_TLS,
                tls.toString());
    }

    public KubeCluster cluster() {
        return cluster;
    }

    public Etcd etcd() {
        return etcd;
    }

    @Override
    public void close() {
        cluster.close();
        etcd.close();
    }
}
