package io.qonnect.testbed.command.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * How a component's pods behave in the target cluster of a benchmark's move: they work, or they fail in a particular
 * way.
 */
enum NewCopyFailureMode {
    WORKS("works", "", null),
    CRASHES_AT_ONCE("crashes at once", "exit:0s", null),
    CRASHES_SOON("crashes after 3 s", "exit:3s", null),
    /**
     * The new pods crash after 16 s, when they already receive traffic. They count as available after 10 s, and the
     * pods in the old cluster are kept for another 10 s, so those still exist at the crash.
     */
    CRASHES_LATE("crashes after 16 s, when it serves", "exit:16s", null),
    NEVER_READY("is never ready", "unready", null),
    OUT_OF_MEMORY("is killed for its memory", "memory:1s", null),
    NO_IMAGE("has no image", "", "localhost/absent:1");

    /**
     * The {@code progressDeadlineSeconds} of Deployments that are expected to start. It is long, because many pods
     * start on one machine.
     */
    private static final int START_SECONDS = 60;

    /** The {@code progressDeadlineSeconds} of Deployments that are set up never to become ready. */
    private static final int FAIL_SECONDS = 20;

    private final String text;
    private final String fault;
    private final @Nullable String image;

    NewCopyFailureMode(String text, String fault, @Nullable String image) {
        this.text = text;
        this.fault = fault;
        this.image = image;
    }

    String text() {
        return text;
    }

    boolean works() {
        return this == WORKS;
    }

    /** Returns whether the pods keep their normal image. Only {@link #NO_IMAGE} replaces it with a nonexistent one. */
    boolean hasImage() {
        return image == null;
    }

    /** Returns one of the failing behaviours; successive numbers cycle through them. */
    static NewCopyFailureMode failing(int number) {
        List<NewCopyFailureMode> all = List.of(values()).subList(1, values().length);
        return all.get(number % all.size());
    }

    /**
     * Changes a component's Deployments so that they show this behaviour in one cluster.
     *
     * @param component the component in the document to publish
     * @param addresses address prefix of the nodes on which the copy fails
     * @param moves whether this component is the one that moves. Other components always get the long progress deadline
     *     that a normal roll-out needs
     */
    void apply(JsonNode component, String addresses, boolean moves) {
        int deadline = moves && (this == NEVER_READY || this == NO_IMAGE) ? FAIL_SECONDS : START_SECONDS;
        StreamSupport.stream(component.path("manifests").spliterator(), false)
                .filter(object -> object.path("kind").asText().equals("Deployment"))
                .forEach(object -> apply((ObjectNode) object, addresses, deadline));
    }

    private void apply(ObjectNode deployment, String addresses, int deadline) {
        ObjectNode spec = (ObjectNode) deployment.path("spec");
        spec.put("progressDeadlineSeconds", deadline);
        ObjectNode container = (ObjectNode) spec.at("/template/spec/containers/0");
        ArrayNode environment = container.withArray("env");
        environment
                .addObject()
                .put("name", "NODE")
                .putObject("valueFrom")
                .putObject("fieldRef")
                .put("fieldPath", "status.hostIP");
        environment.addObject().put("name", "FAULT").put("value", fault);
        environment.addObject().put("name", "FAULT_ON").put("value", addresses);
        // a long timeout, so that a pod that waits for a core is not taken out of its Service
        ObjectNode probe =
                container.putObject("readinessProbe").put("periodSeconds", 1).put("timeoutSeconds", 5);
        probe.putObject("httpGet").put("path", "/health").put("port", 9080);
        container.withObject("/resources").putObject("limits").put("memory", "192Mi");
        if (image != null) {
            container.put("image", image);
        }
    }
}
