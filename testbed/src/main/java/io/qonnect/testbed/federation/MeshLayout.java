package io.qonnect.testbed.federation;

/** The ways in which the testbed joins its clusters into one mesh. The names are the values of {@code --istio}. */
public enum MeshLayout {
    /** All pods are in one network. */
    flat,
    /** Each cluster is a network of its own, with an east-west gateway. */
    gateways,
    /** The same, with remote secrets and the driver {@code istio-multicluster}. */
    multicluster
}
