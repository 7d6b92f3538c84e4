package io.qonnect.agent.operators;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.health.HealthRule;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.BuildResult;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.OperatedPods;
import io.qonnect.agent.reconcile.ApiFailure;
import io.qonnect.agent.reconcile.MemberApi;
import io.qonnect.agent.scaling.Autoscaler;
import io.qonnect.kb.command.Command;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A kind whose pods an operator creates, without QONNECT's labels. The kinds are listed in {@link OperatedKinds}. */
public interface OperatedKind extends HealthRule {
    /** A resource of the API server, by its plural name. */
    record Resource(String apiVersion, String plural) {}

    /**
     * Returns the resources in the order in which the watchdog scales their objects to zero. The operator must run an
     * exclusive object as a Deployment of the same name.
     */
    List<Resource> resources();

    /** Returns the label of the pods whose value is the name of their object. */
    String podLabel();

    /** Returns what identifies the version of the object that a pod runs; empty = unknown. */
    String revisionOf(JsonNode pod);

    /** Returns what a live object says of its pods. */
    OperatedPods pods(JsonNode object, ObjectRef ref);

    /** Returns the autoscaler that the operator creates for an object of a command; empty = none. */
    Optional<Autoscaler> autoscaler(JsonNode object);

    /**
     * Adds to an object of a command what depends on this cluster.
     *
     * @param live the live object; null = there is none
     */
    void complete(ObjectNode object, @Nullable JsonNode live, Command command, MemberApi api) throws ApiFailure;

    /** Reads the state of a build that {@link OperatedPods#build()} names. */
    BuildResult read(ObjectRef build, MemberApi api) throws ApiFailure;

    /** Returns why a pod has ended, from the end of its log; empty = the log does not say. */
    Optional<HealthIssue> causeIn(String log);

    /** Returns a hash of all that the image of an object of a command depends on. */
    String source(ObjectRef ref, Command command);
}
