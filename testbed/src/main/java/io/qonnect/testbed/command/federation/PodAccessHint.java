package io.qonnect.testbed.command.federation;

/** Tells users how to reach the pods of clusters with real nodes from their shell. */
public final class PodAccessHint {
    private PodAccessHint() {}

    /**
     * Returns the hint as one sentence.
     *
     * @param network the network namespace in which the federation's Kafka and etcd run
     */
    public static String hint(String network) {
        return "Pods and Services answer in this shell by their addresses, and by name like this: ip netns exec "
                + network + " curl http://productpage.bookinfo.svc.clusterset.local:9080/productpage";
    }
}
