package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A provisioner that behaves like the local-path of K3s. When the scheduler has chosen a node for a claim, the claim gets
 * a new folder there with mode 0777, as a {@code hostPath} volume. The folder is deleted with the claim.
 */
public final class LocalPathProvisioner implements AutoCloseable {
    /** Name of the storage class. Further classes whose names begin with it are served too. */
    public static final String CLASS = "local-path";

    private static final Logger LOG = LoggerFactory.getLogger(LocalPathProvisioner.class);
    private static final String PROVISIONER = "testbed.qonnect.io/local-path";
    private static final ApiResource CLAIMS = new ApiResource("v1", "persistentvolumeclaims");
    private static final int POLL_MILLIS = 500;

    private final RealCluster cluster;
    private final ClusterApiClient view;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread daemon = new Thread(task, "local-path");
        daemon.setDaemon(true);
        return daemon;
    });

    private LocalPathProvisioner(RealCluster cluster) {
        this.cluster = cluster;
        this.view = cluster.view();
    }

    /** Gives each node a disk for volumes, makes {@value #CLASS} the default storage class, and serves its claims. */
    public static LocalPathProvisioner start(RealCluster cluster) {
        cluster.nodes().forEach(node -> node.localPathDisk().attach());
        LocalPathProvisioner provisioner = new LocalPathProvisioner(cluster);
        provisioner.createClass();
        var _ = provisioner.thread.scheduleWithFixedDelay(
                provisioner::reconcile, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
        return provisioner;
    }

    private void createClass() {
        view.patch(LocalVolumeProvisioner.CLASSES, null, "local", ConfigFiles.json("""
                {"metadata": {"annotations": {"storageclass.kubernetes.io/is-default-class": "false"}}}
                """));
        InitialObjectCreator.create(
                view, LocalVolumeProvisioner.CLASSES, ConfigFiles.json("""
                {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "%s",
                 "metadata": {"name": "%s", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
                 "volumeBindingMode": "WaitForFirstConsumer", "reclaimPolicy": "Delete"}
                """.formatted(PROVISIONER, CLASS)));
    }

    private void reconcile() {
        tryOnce(() -> view.list(LocalVolumeProvisioner.VOLUMES, null, null).stream()
                .filter(volume -> isOfClass(volume, "Released")
                        && volume.at("/spec/persistentVolumeReclaimPolicy")
                                .asText()
                                .equals("Delete"))
                .forEach(volume -> tryOnce(() -> delete(volume))));
        tryOnce(() -> view.list(CLAIMS, null, null).stream()
                .filter(claim ->
                        isOfClass(claim, "Pending") && !selectedNode(claim).isEmpty())
                .forEach(claim -> tryOnce(() -> provision(claim))));
    }

    /** Runs a step that fails while a cluster is down or a disk is full. The next round repeats the step. */
    private void tryOnce(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failed) {
            LOG.debug("The volumes of {} wait: {}", cluster.name(), failed.getMessage());
        }
    }

    private static boolean isOfClass(JsonNode object, String phase) {
        return object.at("/spec/storageClassName").asText().startsWith(CLASS)
                && object.at("/status/phase").asText().equals(phase);
    }

    private static String selectedNode(JsonNode claim) {
        return claim.at("/metadata/annotations/volume.kubernetes.io~1selected-node")
                .asText();
    }

    private void provision(JsonNode claim) {
        String uid = claim.at("/metadata/uid").asText();
        String folder = LocalPathDisk.FOLDER + "/pvc-" + uid;
        cluster.node(selectedNode(claim)).runWithMounts("mkdir", "-p", "-m", "0777", folder);
        InitialObjectCreator.create(view, LocalVolumeProvisioner.VOLUMES, ConfigFiles.json("""
                {"apiVersion": "v1", "kind": "PersistentVolume",
                 "metadata": {"name": "pvc-%1$s", "annotations": {"pv.kubernetes.io/provisioned-by": "%2$s"}},
                 "spec": {"storageClassName": "%3$s", "capacity": {"storage": %4$s}, "accessModes": %5$s,
                   "persistentVolumeReclaimPolicy": "Delete",
                   "claimRef": {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "namespace": %6$s, "name": %7$s, "uid": "%1$s"},
                   "hostPath": {"path": "%8$s", "type": "DirectoryOrCreate"},
                   "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [
                     {"key": "kubernetes.io/hostname", "operator": "In", "values": ["%9$s"]}]}]}}}}
                """.formatted(
                        uid,
                        PROVISIONER,
                        claim.at("/spec/storageClassName").asText(),
                        claim.at("/spec/resources/requests/storage"),
                        claim.at("/spec/accessModes"),
                        claim.at("/metadata/namespace"),
                        claim.at("/metadata/name"),
                        folder,
                        selectedNode(claim))));
    }

    private void delete(JsonNode volume) {
        String name = volume.at("/metadata/name").asText();
        nodeOf(cluster, volume).runWithMounts("rm", "-rf", LocalPathDisk.FOLDER + "/" + name);
        view.delete(LocalVolumeProvisioner.VOLUMES, null, name);
    }

    /** Returns the node that has the folder of a PersistentVolume. */
    public static RealNode nodeOf(RealCluster cluster, JsonNode volume) {
        return cluster.node(volume.at("/spec/nodeAffinity/required/nodeSelectorTerms/0/matchExpressions/0/values/0")
                .asText());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
