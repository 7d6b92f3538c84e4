package io.qonnect.kb.link;

/**
 * Labels of the objects that route calls between clusters, read by both connectivity drivers and agents. An agent
 * ignores labels that it does not know.
 */
public final class LinkLabels {
    /**
     * A selector label that matches no pod, for a Service that forwards calls to another cluster. Removing the selector
     * would not do, because Kubernetes would then keep the Service's last local endpoints.
     */
    public static final String STANDS_IN_FOR = "qonnect.io/stands-in-for";

    /** Label of an exported Service that makes the agent report the DNS host names of its pods. */
    public static final String WITH_HOSTNAMES = "qonnect.io/hostnames";

    /** Label of an EndpointSlice whose addresses are load balancers, which the agent probes before it uses them. */
    public static final String TO_LOAD_BALANCER = "qonnect.io/load-balancer";

    /** Kubernetes' label of an EndpointSlice. Its value is the name of the Service. */
    public static final String SERVICE_NAME = "kubernetes.io/service-name";

    /** Kubernetes' label of an EndpointSlice. Its value names the controller that writes the slice. */
    public static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

    /** Label of an exported Service whose copy is not meant to get calls. Callers in other clusters switch to a copy only after its agent has applied links without this label. */
    public static final String STANDBY = "qonnect.io/standby";

    /** The label with the name of the component that an object or pod belongs to. */
    public static final String COMPONENT = "qonnect.io/component";

    /** Label of a generated DestinationRule that the agent leaves out if somebody else's rule covers the host. */
    public static final String DEFAULT_RULE = "qonnect.io/default-rule";

    /** Label of an EndpointSlice that istiod ignores and kube-proxy uses, so that only callers without a proxy follow the slice. */
    public static final String HIDDEN_FROM_ISTIO = "multicluster.kubernetes.io/service-name";

    private LinkLabels() {}
}
