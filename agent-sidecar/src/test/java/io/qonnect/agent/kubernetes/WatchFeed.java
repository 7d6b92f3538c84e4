package io.qonnect.agent.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.kubernetes.views.KubeObjectViewMapper;
import io.qonnect.agent.kubernetes.views.NonWorkloadViewMapper;
import io.qonnect.agent.loop.AgentLoop;
import io.qonnect.agent.observe.ObjectView;
import io.qonnect.agent.observe.PodView;

/** Passes objects of the API server to an agent's loop, as its watches do. */
public final class WatchFeed {
    private WatchFeed() {}

    public static void pod(AgentLoop loop, JsonNode object, boolean deleted) {
        PodView pod = KubeObjectViewMapper.pod(object);
        var _ = deleted ? loop.watched().podGone(pod.id()) : loop.watched().pod(pod);
        loop.onChanged(pod.owner());
    }

    public static void object(AgentLoop loop, JsonNode object) {
        ObjectView view = NonWorkloadViewMapper.view(
                object, object.path("apiVersion").asText(), object.path("kind").asText());
        loop.watched().object(view);
        loop.onChanged(view.owner());
    }
}
