package io.qonnect.agent.data.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.agent.data.MoverJob;
import io.qonnect.kb.data.DataPermit;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.JsonHash;
import java.util.Locale;

/** Names and labels of the objects that move a component's data. They lack the component's labels, so that no Service selects them. */
final class MoverLabels {
    /** Label of the Jobs, their pods and their NetworkPolicy. */
    static final String MOVER = DataPermit.MOVER_LABEL;

    private MoverLabels() {}

    /** Returns the value of {@link #MOVER}, which is also the beginning of all names. */
    static String mover(ComponentKey component) {
        String name = component.component();
        return DataPermit.MOVER_PREFIX + name.substring(0, Math.min(name.length(), 16)) + "-"
                + hash(component.toString());
    }

    static String jobName(ComponentKey component, MoverJob job) {
        return mover(component) + "-" + job.action().name().toLowerCase(Locale.ROOT) + "-" + hash(job.id());
    }

    static String hash(String text) {
        return JsonHash.of(TextNode.valueOf(text)).substring(0, 8);
    }

    /** Returns a new object in the component's namespace. */
    static ObjectNode object(String apiVersion, String kind, ComponentKey component, String name) {
        ObjectNode object =
                Json.mapper().createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata")
                .put("name", name)
                .put("namespace", component.application().namespace())
                .putObject("labels")
                .put(MOVER, mover(component));
        return object;
    }
}
