package io.qonnect.kb.decision;

/**
 * A copy with Secrets that a cluster reports outside its component's tier, affinity or tenant, and that no decision
 * placed there. The lead sends the cluster no command for it until an operator has said whether the copy is real.
 *
 * @param mismatch what the cluster does not meet, as one sentence
 */
public record UndeclaredCopy(String component, String cluster, String mismatch) {
    /** Says in two sentences what the cluster reports, and why the lead does not act on it. */
    public String describe() {
        return cluster + " reports a copy of " + component + ", which gets no Secret and is not stopped. " + mismatch;
    }

    /** Says how to accept the copy, and how to reject it, while its component runs nowhere else. */
    public String remedy() {
        return "If the copy is yours, allow " + cluster + " for " + component
                + ", or declare the cluster's tier or labels. If not, exclude " + cluster
                + " under the clusterAffinity of " + component
                + ", or remove the cluster. Either may give up the data of that copy.";
    }
}
