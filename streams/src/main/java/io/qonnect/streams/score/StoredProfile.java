package io.qonnect.streams.score;

import io.qonnect.kb.cluster.ClusterProfile;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ClusterProfile} as kept in the state store of a scoring task.
 *
 * @param offset offset in the task's own partition of {@code cluster-profiles}
 * @param changed ids of the cluster's metrics that Score has seen change; null = the entry was
 *     written by a release that did not track them
 */
record StoredProfile(
        long offset, ClusterProfile profile, @Nullable Set<String> changed) {}
