package io.qonnect.testbed.federation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.qonnect.testbed.images.IstioImages;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.CertificateFactory;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.Kubeconfig;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** Installs Istio in clusters with real nodes: in each an istiod, the injector, the CNI plugin and gateways, all under one root. */
public final class IstioInstaller {

    public static final String NAMESPACE = "istio-system";

    private static final String INGRESS = "istio-ingressgateway";
    private static final String EAST_WEST = "istio-eastwestgateway";
    private static final ApiResource SECRETS = new ApiResource("v1", "secrets");
    private static final ApiResource DEFINITIONS =
            new ApiResource("apiextensions.k8s.io/v1", "customresourcedefinitions");
    static final ApiResource GATEWAYS = new ApiResource("networking.istio.io/v1", "gateways");
    private static final Duration VALIDITY = Duration.ofDays(365);

    private final MeshLayout layout;
    private final IstioImages images;
    private final Path folder;
    private final Helm helm;
    private final JsonNode authority = authority();

    public IstioInstaller(MeshLayout layout, IstioImages images, Path folder) {
        this.layout = layout;
        this.images = images;
        this.folder = folder;
        helm = new Helm(ExternalToolProvider.ofUser().helm(), images.programs().source("manifests/charts"));
        Folders.write(folder.resolve("values.yaml"), Folders.resource(IstioInstaller.class, "istiod-values.yaml"));
    }

    public static String ingressAddress(RealCluster cluster) {
        return address(cluster, INGRESS);
    }

    public static String eastWestAddress(RealCluster cluster) {
        return address(cluster, EAST_WEST);
    }

    /** Returns Istio's name of a cluster's network. */
    public String network(String cluster) {
        return layout != MeshLayout.flat ? cluster : "testbed";
    }

    public void installIn(RealCluster cluster) {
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
        String local = "--set=service.type=ClusterIP,autoscaling.enabled=false,imagePullPolicy=Never";
        installChart(cluster, "gateway", INGRESS, local);
        if (layout != MeshLayout.flat) {
            installChart(cluster, "gateway", EAST_WEST, local, "--set=networkGateway=" + name);
            ObjectNode passThrough =
                    yaml(Folders.read(images.programs().source("samples/multicluster/expose-services.yaml")));
            api.create(GATEWAYS, NAMESPACE, passThrough.put("apiVersion", GATEWAYS.apiVersion()));
            // the testbed routes cluster IPs between clusters, so one can stand for a load balancer
            api.patch(
                    ApiResource.SERVICES,
                    NAMESPACE,
                    EAST_WEST,
                    yaml("spec: {externalIPs: [" + eastWestAddress(cluster) + "]}"));
        }
    }

    private void installChart(RealCluster cluster, String chart, String release, String... flags) {
        helm.install(
                helm.charts().resolve(chart),
                release,
                NAMESPACE,
                cluster.kubeconfig(),
                Stream.concat(Stream.of("--wait", "--timeout=10m"), Stream.of(flags))
                        .toList());
    }

    /** Sets the plugin up as Istio's DaemonSet would. */
    private void addNetworkPlugin(RealCluster cluster) {
        Path home = folder.resolve(cluster.name());
        Folders.write(home.resolve("istio-cni-kubeconfig"), readerKubeconfig(cluster));
        JsonNode settings =
                yaml("{type: istio-cni, exclude_namespaces: [kube-system, istio-system, qonnect-system, qonnect]}")
                        .put("cni_agent_run_dir", home.toString());
        cluster.nodes().forEach(node -> node.addNetworkPlugin(images.networkPlugin(), settings));
    }

    /** Lets the istiods of other clusters read a cluster. */
    void share(RealCluster cluster, List<RealCluster> readers) {
        ObjectNode secret = yaml(
                "metadata: {name: istio-remote-secret-" + cluster.name() + ", labels: {istio/multiCluster: 'true'}}");
        secret.putObject("stringData").put(cluster.name(), readerKubeconfig(cluster));
        readers.forEach(reader -> reader.view().create(SECRETS, NAMESPACE, secret));
    }

    private static String readerKubeconfig(RealCluster cluster) {
        JsonNode request = cluster.view()
                .create(
                        new ApiResource("v1", "serviceaccounts/istio-reader-service-account/token"),
                        NAMESPACE,
                        yaml("spec: {expirationSeconds: " + VALIDITY.toSeconds() + "}"));
        return Kubeconfig.read(cluster.kubeconfig())
                .textWith(request.at("/status/token").asText());
    }

    private static String address(RealCluster cluster, String service) {
        return cluster.view()
                .get(ApiResource.SERVICES, NAMESPACE, service)
                .orElseThrow()
                .at("/spec/clusterIP")
                .asText();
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
