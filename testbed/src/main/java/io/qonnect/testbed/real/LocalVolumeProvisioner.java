package io.qonnect.testbed.real;

import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;

/**
 * Storage for PersistentVolumeClaims: a fixed number of folders on the disk of each node. The folder of a deleted claim
 * is not reused.
 */
final class LocalVolumeProvisioner {
    /** Number of volumes per node. */
    static final int COUNT = 10;

    /** Parent folder of the volumes, which are named by their number from 1. */
    static final String FOLDER = NodeConfigFiles.DISK + "/volumes";

    static final ApiResource CLASSES = new ApiResource("storage.k8s.io/v1", "storageclasses");
    static final ApiResource VOLUMES = new ApiResource("v1", "persistentvolumes");

    private LocalVolumeProvisioner() {}

    /** Creates the default storage class. */
    static void createClass(ClusterApiClient view) {
        InitialObjectCreator.create(view, CLASSES, ConfigFiles.json("""
                {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "kubernetes.io/no-provisioner",
                 "metadata": {"name": "local", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
                 "volumeBindingMode": "WaitForFirstConsumer"}
                """));
    }

    /** Creates the volumes of a node. */
    static void create(ClusterApiClient view, String node) {
        for (int i = 1; i <= COUNT; i++) {
            InitialObjectCreator.create(view, VOLUMES, ConfigFiles.json("""
                    {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "%1$s-%2$d"},
                     "spec": {"storageClassName": "local", "capacity": {"storage": "10Gi"}, "accessModes": ["ReadWriteOnce"],
                       "local": {"path": "%3$s/%2$d"},
                       "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [
                         {"key": "kubernetes.io/hostname", "operator": "In", "values": ["%1$s"]}]}]}}}}
                    """.formatted(node, i, FOLDER)));
        }
    }
}
