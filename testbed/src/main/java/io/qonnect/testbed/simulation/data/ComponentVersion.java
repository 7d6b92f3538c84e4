package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.simulation.Dice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One version of a component with claims.
 *
 * @param claim the name of its claim, or of its StatefulSet's claim template
 * @param fast whether the claim names a storage class that some clusters lack
 * @param data the value of its field {@code data}; null = it has none
 * @param tier null = any
 * @param excluded the cluster that it excludes; null = none
 * @param movedTo the cluster to which it was moved by hand; null = none
 */
record ComponentVersion(
        String name,
        boolean statefulSet,
        String claim,
        boolean fast,
        int replicas,
        @Nullable String data,
        @Nullable Tier tier,
        @Nullable String excluded,
        @Nullable String movedTo) {

    static final int LONGEST_KEEP_OLD_SECONDS = 200;

    private static final String WORKLOAD = """
            {apiVersion: apps/v1, kind: %2$s, metadata: {name: %1$s}, spec: {%3$s selector: {matchLabels: {app: %1$s}},
             template: {metadata: {labels: {app: %1$s}}, spec: {%4$s containers: [{name: main, image: "main:%5$s",
             volumeMounts: [{name: %6$s, mountPath: /data}], resources: {requests: {cpu: 100m, memory: 64Mi}}}]}}}},
            {apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {selector: {app: %1$s}, ports: [{port: 80}]}},
            {apiVersion: v1, kind: Secret, metadata: {name: %1$s-store}, stringData: {RESTIC_REPOSITORY: "s3:store.example/b",
             RESTIC_PASSWORD: p, AWS_ACCESS_KEY_ID: i, AWS_SECRET_ACCESS_KEY: k}}""";

    static ComponentVersion draw(String name, Dice dice) {
        boolean statefulSet = dice.chance(0.6);
        return new ComponentVersion(
                name,
                statefulSet,
                (dice.chance(0.15) ? SimVolume.SINGLE_POD_CLAIM : "data") + (statefulSet ? "" : "-" + name),
                dice.chance(0.2),
                statefulSet ? dice.between(1, 3) : 1,
                dice.chance(0.85) ? drawData(name, dice) : null,
                null,
                null,
                null);
    }

    static String drawData(String name, Dice dice) {
        return "{store: %s-store, maxPause: %ss, keepOld: %ss, moveFor: %s}"
                .formatted(
                        name,
                        dice.oneOf(List.of(60, 120, 300)),
                        dice.oneOf(List.of(0, 40, LONGEST_KEEP_OLD_SECONDS)),
                        dice.chance(0.3) ? "Gain" : "Need");
    }

    ComponentVersion withData(@Nullable String next) {
        return new ComponentVersion(name, statefulSet, claim, fast, replicas, next, tier, excluded, movedTo);
    }

    ComponentVersion withReplicas(int next) {
        return new ComponentVersion(
                name, statefulSet, claim, fast, statefulSet ? next : 1, data, tier, excluded, movedTo);
    }

    ComponentVersion placed(@Nullable Tier inTier, @Nullable String without, @Nullable String byHand) {
        return new ComponentVersion(name, statefulSet, claim, fast, replicas, data, inTier, without, byHand);
    }

    /** Whether the component may stay in a cluster. */
    boolean mayStayIn(SimDataMember cluster) {
        return !cluster.registration.draining()
                && !cluster.name.equals(excluded)
                && (tier == null || tier == cluster.registration.tier());
    }

    /** Whether a cluster can take the component. */
    boolean fits(SimDataMember cluster) {
        return mayStayIn(cluster) && !cluster.registration.closed() && (cluster.hasFastClass || !fast || data == null);
    }

    String yaml(int image) {
        String claimBody = "metadata: {name: %s}, spec: {accessModes: [%s], %sresources: {requests: {storage: 50M}}}"
                .formatted(
                        claim,
                        claim.startsWith(SimVolume.SINGLE_POD_CLAIM) ? "ReadWriteOncePod" : "ReadWriteOnce",
                        fast ? "storageClassName: fast, " : "");
        String manifests = statefulSet
                ? WORKLOAD.formatted(
                        name,
                        "StatefulSet",
                        "serviceName: " + name + ", podManagementPolicy: Parallel, volumeClaimTemplates: [{" + claimBody
                                + "}],",
                        "",
                        image,
                        claim)
                : WORKLOAD.formatted(
                                name,
                                "Deployment",
                                "strategy: {type: Recreate},",
                                "volumes: [{name: " + claim + ", persistentVolumeClaim: {claimName: " + claim + "}}],",
                                image,
                                claim)
                        + ", {apiVersion: v1, kind: PersistentVolumeClaim, " + claimBody + "}";
        return "{name: " + name + ", replicas: " + replicas
                + (data == null ? "" : ", data: " + data)
                + (tier == null ? "" : ", tier: [" + tier + "]")
                + (excluded == null ? "" : ", placement: {clusterAffinity: {exclude: [" + excluded + "]}}")
                + ", manifests: [" + manifests + "]}";
    }
}
