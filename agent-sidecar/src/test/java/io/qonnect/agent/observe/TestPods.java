package io.qonnect.agent.observe;

import io.qonnect.kb.cluster.Resources;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates a {@link PodView} without the values that most tests do not need. */
public final class TestPods {
    private TestPods() {}

    /** Creates a pod without container details. */
    public static PodView pod(
            ObjectOwner owner,
            String name,
            String node,
            String controller,
            String revision,
            Resources requests,
            boolean finished,
            boolean deleting,
            boolean ready,
            @Nullable HealthIssue issue) {
        return new PodView(
                owner,
                name,
                node,
                controller,
                revision,
                requests,
                finished,
                deleting,
                ready,
                issue,
                List.of(),
                null,
                List.of(),
                null,
                Map.of(),
                0,
                false);
    }
}
