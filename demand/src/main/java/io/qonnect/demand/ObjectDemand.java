package io.qonnect.demand;

/**
 * The most that one object can ask for at a time, outside a roll-out.
 *
 * @param kind the object's kind as written
 * @param pod what each pod asks for, with the claims that are made for each pod. CPU or memory is 0 if no container
 *     requests any
 * @param pods the largest number of pods
 * @param once what the object asks for whatever the number of pods, such as the size of a claim
 * @param scaling what decides on the number of pods
 * @param clusters in how many clusters the object is; all other fields describe one of them
 */
public record ObjectDemand(
        String kind, String name, QuotaAmount pod, long pods, QuotaAmount once, Scaling scaling, int clusters) {
    /** The mechanism that sets the number of an object's pods. */
    public enum Scaling {
        /** The object's own fields. */
        Fixed,
        /** The object's replicas, which an autoscaler may raise. */
        Replicas,
        /** As {@link #Replicas}, for a Camel K object. An autoscaler may name any of the kinds that run the object. */
        Integration,
        /** The number of nodes, as for a DaemonSet. One pod is counted. */
        PerNode,
        /** Knative, without a maximum. The largest number that the object names is counted. */
        Unbounded
    }

    public QuotaAmount total() {
        return pod.times(pods).plus(once).times(clusters);
    }

    /** Returns the largest number of pods in all clusters together. */
    public long allPods() {
        return QuotaAmount.product(pods, clusters);
    }

    /** Returns this demand for an object that is in several clusters. */
    ObjectDemand inClusters(int count) {
        return new ObjectDemand(kind, name, pod, pods, once, scaling, count);
    }

    /** Returns this demand with the pods that an autoscaler may add; unchanged if the autoscaler has another target. */
    ObjectDemand scaledBy(AutoscalerDemand autoscaler) {
        // Kubernetes accepts the kind of a target in any case
        boolean targeted = autoscaler.targetName().equals(name)
                && (scaling == Scaling.Integration
                        || (scaling == Scaling.Replicas
                                && autoscaler.targetKind().equalsIgnoreCase(kind)));
        return targeted && autoscaler.replicas() > pods
                ? new ObjectDemand(kind, name, pod, autoscaler.replicas(), once, scaling, clusters)
                : this;
    }
}
