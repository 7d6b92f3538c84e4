package io.qonnect.testbed.kubernetes;

/**
 * Settings of a cluster with fake kubelets.
 *
 * @param pods behaviour of its pods
 * @param audit whether all writes are logged to {@link KubeCluster#auditLog()}
 * @param detached whether the cluster outlives this JVM
 */
public record KubeOptions(PodBehaviour pods, boolean audit, boolean detached) {
    /** For tests: default pod behaviour, no audit log, ends with this JVM. */
    public static final KubeOptions TEST = new KubeOptions(PodBehaviour.DEFAULT, false, false);

    public KubeOptions withAudit() {
        return new KubeOptions(pods, true, detached);
    }
}
