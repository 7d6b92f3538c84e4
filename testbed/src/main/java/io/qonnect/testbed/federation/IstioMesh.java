package io.qonnect.testbed.federation;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.images.IstioImages;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import io.qonnect.testbed.process.ParallelTaskRunner;
import io.qonnect.testbed.real.RealCluster;
import java.util.List;
import java.util.Map;

/** One mesh across all clusters of a federation with real nodes. */
public final class IstioMesh {

    private final Federation federation;
    private final MeshLayout layout;
    private final IstioInstaller installer;

    private IstioMesh(Federation federation, MeshLayout layout, IstioImages images) {
        this.federation = federation;
        this.layout = layout;
        installer =
                new IstioInstaller(layout, images, federation.real().folder().resolve("istio"));
    }

    /** Installs Istio, and gives all clusters the driver of the layout. */
    public static IstioMesh install(Federation federation, MeshLayout layout, ProgressListener progress) {
        IstioMesh mesh = new IstioMesh(federation, layout, IstioImages.build(progress));
        progress.step("installing Istio in "
                + DisplayFormatter.count(federation.clusters().size(), "cluster"));
        long startNanos = System.nanoTime();
        ParallelTaskRunner.run(
                federation.clusterNames().stream()
                        .<Runnable>map(name -> () -> {
                            mesh.installer.installIn(federation.real().cluster(name));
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
        return clusters().stream()
                .filter(cluster -> !cluster.view()
                        .list(IstioInstaller.GATEWAYS, namespace, null)
                        .isEmpty())
                .map(IstioInstaller::ingressAddress)
                .findFirst()
                .orElseThrow(() -> new TestbedException("no cluster has a Gateway in the namespace " + namespace));
    }

    private ClusterRegistration registration(TestbedClusterSpec cluster, ConnectivityDriverType driver) {
        ClusterRegistration plain = cluster.registration();
        String gateway = layout != MeshLayout.flat && driver.isIstio()
                ? IstioInstaller.eastWestAddress(federation.real().cluster(cluster.name()))
                : null;
        return ClusterRegistration.open(
                        cluster.name(), cluster.tier(), plain.region(), gateway, plain.labels(), plain.facts())
                .withConnectivity(new Connectivity(
                        driver, installer.network(cluster.name()), ServiceExposureMode.NODES, Map.of(), null));
    }

    /** Lets every istiod read the other clusters, as the driver {@code istio-multicluster} needs. */
    public void addRemoteSecrets() {
        List<RealCluster> all = clusters();
        all.forEach(cluster -> installer.share(
                cluster, all.stream().filter(other -> !other.equals(cluster)).toList()));
    }

    private List<RealCluster> clusters() {
        return federation.clusterNames().stream()
                .map(federation.real()::cluster)
                .toList();
    }
}
