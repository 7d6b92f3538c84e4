package io.qonnect.agent.operators;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.health.HealthRule;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ImageBuildResult;
import io.qonnect.agent.observe.OperatorManagedPods;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.scaling.Autoscaler;
import io.qonnect.kb.command.Command;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A kind of object for which an operator creates pods that lack QONNECT's labels. The kinds are listed in
 * {@link OperatorManagedKinds}.
 */
public interface OperatorManagedKind extends HealthRule {
    /** A resource of the API server, by its plural name. */
    record Resource(String apiVersion, String plural) {}

    /**
     * Returns the API resources of this kind, in the order in which the watchdog scales their objects to zero. The
     * watchdog also scales down the Deployment with each object's name, in case the operator is down. The operator must
     * therefore run the pods in a Deployment of that name.
     */
    List<Resource> resources();

    /** Returns the key of the pod label whose value is the name of the object that the pod belongs to. */
    String podLabel();

    /** Returns the revision of the operator-managed object that a pod runs; empty = unknown. */
    String revisionOf(JsonNode pod);

    /** Returns what a live object's spec and status show about the pods that the operator creates for the object. */
    OperatorManagedPods pods(JsonNode object, ObjectRef ref);

    /** Returns the autoscaler that the operator creates for an object of a command; empty = none. */
    Optional<Autoscaler> autoscaler(JsonNode object);

    /**
     * Adds cluster-specific settings to an object of a command.
     *
     * @param live the live object; null = there is none
     */
    void complete(ObjectNode object, @Nullable JsonNode live, Command command, MemberClusterApi api) throws ApiFailure;

    /** Reads the state of a build that {@link OperatorManagedPods#build()} names. */
    ImageBuildResult read(ObjectRef build, MemberClusterApi api) throws ApiFailure;

    /** Returns why a pod has terminated, from the end of its log; empty = the log shows no cause. */
    Optional<HealthIssue> causeIn(String log);

    /** Returns a hash of everything in a command that determines the image of the given object. */
    String source(ObjectRef ref, Command command);
}
