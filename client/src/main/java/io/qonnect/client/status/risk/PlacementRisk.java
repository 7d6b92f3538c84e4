package io.qonnect.client.status.risk;

import io.qonnect.client.reason.RunbookEntry;

/**
 * Data or protection that a component lacks where it runs, or would lose in a failover or a move.
 *
 * @param kind the kind of risk; programs depend on the kind, never on the message
 * @param component name of the component
 * @param object the claim, policy or cluster, such as {@code NetworkPolicy/deny-all}
 * @param message the risk in words
 */
public record PlacementRisk(Kind kind, String component, String object, String message) {

    /** Kinds of risks. */
    public enum Kind {
        /** A version that an earlier release accepted uses a claim that its component does not list. */
        UnlistedClaim(
                RunbookEntry.UNLISTED_CLAIM,
                "Publish it again, so that it waits for its data. If the PVC is `SameEverywhere` or `Disposable`, say so under `spec.claims`."),
        /** Two components that use one claim run in different clusters. */
        ClaimElsewhere(
                RunbookEntry.CLAIM_ELSEWHERE,
                "Allow both components in one cluster, and publish it again. If the PVC is `SameEverywhere`, say so under `spec.claims`."),
        /** A policy, a traffic rule or an autoscaler is not in the cluster of the pods that it applies to. */
        PolicyElsewhere(RunbookEntry.POLICY_ELSEWHERE, "Publish it again; the object then goes where the pods run."),
        /** Pods run without the proxy that they ask for, had elsewhere, or need for their access policies. */
        ProxyMissing(
                RunbookEntry.PROXY_MISSING,
                "Ask for the proxy under `spec.namespaceLabels`, check that Istio runs there, and restart the pods."),
        /** Istio still has the endpoints of a lost cluster. */
        StaleEndpoints(
                RunbookEntry.STALE_ENDPOINTS,
                "If that cluster will not return, delete its remote secret in `istio-system` of the others."),
        /** A cluster outside the declaration of a component with Secrets reports a copy, while the component runs elsewhere. */
        UndeclaredCopy(
                RunbookEntry.SECRETS_WITHHELD,
                "If it is not yours or not needed there, exclude that cluster under the component's `clusterAffinity`. If that cluster has the data, name only that one."),
        /** A component with Secrets runs in a cluster that matches its selector only by a label that nobody declared. */
        UndeclaredLabel(
                RunbookEntry.UNDECLARED_LABEL,
                "If the label is true, declare it with `set cluster NAME label.KEY=VALUE`. If not, exclude the cluster and change the Secrets."),
        /** The agent has found an obstacle to the next move of a component's data. */
        DataCannotMove(RunbookEntry.DATA_CANNOT_MOVE, "Remove the cause before its cluster has to be drained."),
        /** A workload of another application mounts a claim of a component with {@code data}. */
        ForeignClaimUser(
                RunbookEntry.FOREIGN_CLAIM_USER,
                "Publish both applications with that change, or let the workload use a Service instead of the PVC.");

        private final RunbookEntry runbook;
        private final String remedy;

        Kind(RunbookEntry runbook, String remedy) {
            this.runbook = runbook;
            this.remedy = remedy;
        }

        public RunbookEntry runbook() {
            return runbook;
        }

        public String remedy() {
            return remedy;
        }
    }
}
