package io.qonnect.testbed.federation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.images.IstioImages;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.CertificateFactory;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.Kubeconfig;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.ParallelTaskRunner;
import io.qonnect.testbed.real.RealCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** Istio in clusters with real nodes: in each an istiod, the injector, the CNI plugin and gateways, all under one root. */
public final class IstioMesh {

    public static final String NAMESPACE = "istio-system";

    private static final String INGRESS = "istio-ingressgateway";
    private static final String EAST_WEST = "istio-eastwestgateway";
    private static final ApiResource SECRETS = new ApiResource("v1", "secrets");
    private static final ApiResource DEFINITIONS =
            new ApiResource("apiextensions.k8s.io/v1", "customresourcedefinitions");
    private static final ApiResource GATEWAYS = new ApiResource("networking.istio.io/v1", "gateways");
    private static final Duration VALIDITY = Duration.ofDays(365);

    private final Federation federation;
    private final MeshLayout layout;
    private final IstioImages images;
    private final Path folder;
    private final JsonNode authority = authority();

    private IstioMesh(Federation federation, MeshLayout layout, IstioImages images) {
        this.federation = federation;
        this.layout = layout;
        this.images = images;
        this.folder = federation.real().folder().resolve("istio");
    }

    /** Installs Istio, and gives all clusters the driver of the layout. */
    public static IstioMesh install(Federation federation, MeshLayout layout, ProgressListener progress) {
        IstioMesh mesh = new IstioMesh(federation, layout, IstioImages.build(progress));
        Folders.write(mesh.folder.resolve("values.yaml"), Folders.resource(IstioMesh.class, "istiod-values.yaml"));
        progress.step("installing Istio in "
                + DisplayFormatter.count(federation.clusters().size(), "cluster"));
        long startNanos = System.nanoTime();
        ParallelTaskRunner.run(
                federation.clusterNames().stream()
                        .<Runnable>map(name -> () -> {
                            mesh.installIn(federation.real().cluster(name));
                            progress.step("Istio works in " + name + " after " + Federation.seconds(startNanos));
                        })
                        .toList(),
                Federation.STARTS_AT_ONCE);

        if (layout == MeshLayout.multicluster) {
            mesh.addRemoteSecrets();
        }
        mesh.useDriver(
                layout == MeshLayout.multicluster
                        ? ConnectivityDriverType.ISTIO_MULTICLUSTER
                        : ConnectivityDriverType.ISTIO);
        return mesh;
    }

    /** Gives all agents the rights of a driver, and then declares that driver for all clusters. */
    public void useDriver(ConnectivityDriverType driver) {
        federation.real().useDriver(driver, federation.bootstrapServers());
        FederationTopicInitializer.prepare(
                federation.bootstrapServers(),
                federation.clusters().stream()
                        .map(cluster -> registration(cluster, driver))
                        .toList());
    }

    /** Returns the address of the ingress gateway in the cluster in which a namespace has a Gateway. */
    public String ingressAddress(String namespace) {
        return federation.clusterNames().stream()
                .filter(cluster -> !api(cluster).list(GATEWAYS, namespace, null).isEmpty())
                .map(cluster -> address(cluster, INGRESS))
                .findFirst()
                .orElseThrow(() -> new TestbedException("no cluster has a Gateway in the namespace " + namespace));
    }

    private ClusterRegistration registration(TestbedClusterSpec cluster, ConnectivityDriverType driver) {
        ClusterRegistration plain = cluster.registration();
        String gateway = layout != MeshLayout.flat && driver.isIstio() ? address(cluster.name(), EAST_WEST) : null;
        return ClusterRegistration.open(
                        cluster.name(), cluster.tier(), plain.region(), gateway, plain.labels(), plain.facts())
                .withConnectivity(
                        new Connectivity(driver, network(cluster.name()), ServiceExposureMode.NODES, Map.of(), null));
    }

    private String network(String cluster) {
        return layout != MeshLayout.flat ? cluster : "testbed";
    }

    private void installIn(RealCluster cluster) {
        String name = cluster.name();
        ClusterApiClient api = cluster.view();
        cluster.importImage(images.archive());
        api.create(
                ApiResource.NAMESPACES,
                null,
                yaml("metadata: {name: %s, labels: {topology.istio.io/network: %s}}"
                        .formatted(NAMESPACE, network(name))));
        api.create(SECRETS, NAMESPACE, authority);
        Stream.of("gatewayclasses", "gateways", "httproutes", "grpcroutes")
                .forEach(kind ->
                        api.create(DEFINITIONS, null, yaml(images.programs().gatewayApiDefinition(kind))));
        api.create(DEFINITIONS, null, yaml(images.programs().serviceExportDefinition()));
        installChart(cluster, "base", "istio-base");
        installChart(
                cluster,
                "istio-control/istio-discovery",
                "istiod",
                "--values=" + folder.resolve("values.yaml"),
                "--set=global.multiCluster.clusterName=" + name + ",global.network=" + network(name));
        addNetworkPlugin(cluster);
        String small =
                "--set=service.type=ClusterIP,autoscaling.enabled=false,imagePullPolicy=Never,resources.requests.cpu=10m";
        installChart(cluster, "gateway", INGRESS, small);
        if (layout != MeshLayout.flat) {
            installChart(cluster, "gateway", EAST_WEST, small, "--set=networkGateway=" + name);
            ObjectNode passThrough =
                    yaml(Folders.read(images.programs().source("samples/multicluster/expose-services.yaml")));
            api.create(GATEWAYS, NAMESPACE, passThrough.put("apiVersion", GATEWAYS.apiVersion()));
            // the testbed routes cluster IPs between clusters, so one can stand for a load balancer
            api.patch(
                    ApiResource.SERVICES,
                    NAMESPACE,
                    EAST_WEST,
                    yaml("spec: {externalIPs: [" + address(name, EAST_WEST) + "]}"));
        }
    }

    private void installChart(RealCluster cluster, String chart, String release, String... flags) {
        federation
                .real()
                .helm()
                .install(
                        images.programs().source("manifests/charts/" + chart),
                        release,
                        NAMESPACE,
                        cluster.kubeconfig(),
                        Stream.concat(Stream.of("--wait", "--timeout=10m"), Stream.of(flags))
                                .toList());
    }

    /** Sets the plugin up as Istio's DaemonSet would. */
    private void addNetworkPlugin(RealCluster cluster) {
        Path home = folder.resolve(cluster.name());
        Folders.write(home.resolve("istio-cni-kubeconfig"), readerKubeconfig(cluster.name()));
        JsonNode settings =
                yaml("{type: istio-cni, exclude_namespaces: [kube-system, istio-system, qonnect-system, qonnect]}")
                        .put("cni_agent_run_dir", home.toString());
        cluster.nodes().forEach(node -> node.addNetworkPlugin(images.networkPlugin(), settings));
    }

    /** Lets every istiod read the other clusters, as the driver {@code istio-multicluster} needs. */
    public void addRemoteSecrets() {
        federation.clusterNames().forEach(this::shareWithOthers);
    }

    private void shareWithOthers(String cluster) {
        ObjectNode secret =
                yaml("metadata: {name: istio-remote-secret-" + cluster + ", labels: {istio/multiCluster: 'true'}}");
        secret.putObject("stringData").put(cluster, readerKubeconfig(cluster));
        federation.clusterNames().stream()
                .filter(other -> !other.equals(cluster))
                .forEach(other -> api(other).create(SECRETS, NAMESPACE, secret));
    }

    private String readerKubeconfig(String cluster) {
        JsonNode request = api(cluster)
                .create(
                        new ApiResource("v1", "serviceaccounts/istio-reader-service-account/token"),
                        NAMESPACE,
                        yaml("spec: {expirationSeconds: " + VALIDITY.toSeconds() + "}"));
        return Kubeconfig.read(federation.member(cluster).kubeconfig())
                .textWith(request.at("/status/token").asText());
    }

    private String address(String cluster, String service) {
        return api(cluster)
                .get(ApiResource.SERVICES, NAMESPACE, service)
                .orElseThrow()
                .at("/spec/clusterIP")
                .asText();
    }

    private ClusterApiClient api(String cluster) {
        return federation.member(cluster).view();
    }

    /** Returns the Secret with a new root, with which every istiod signs. */
    private static JsonNode authority() {
        var root = CertificateFactory.NamedKeyPair.named(new X500Principal("O=testbed"));
        String certificate = CertificateFactory.pem(CertificateFactory.sign(root, root, VALIDITY));
        ObjectNode secret = yaml("metadata: {name: cacerts}");
        secret.putObject("stringData")
                .put("root-cert.pem", certificate)
                .put("ca-cert.pem", certificate)
                .put("cert-chain.pem", certificate)
                .put(
                        "ca-key.pem",
                        CertificateFactory.pem(
                                "PRIVATE KEY", root.keys().getPrivate().getEncoded()));
        return secret;
    }

    private static ObjectNode yaml(String text) {
        try {
            return new YAMLMapper().readValue(text, ObjectNode.class);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
