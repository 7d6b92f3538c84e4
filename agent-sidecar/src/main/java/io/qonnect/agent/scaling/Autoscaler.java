package io.qonnect.agent.scaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.operators.OperatorManagedKinds;
import io.qonnect.kb.command.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An autoscaler that may scale an object of a component.
 *
 * @param target the object that it scales
 * @param scaledObject KEDA's object, through which the target can be scaled up from zero; null = not a KEDA autoscaler
 * @param sleeps whether it may scale to zero
 */
public record Autoscaler(ObjectRef target, @Nullable ObjectRef scaledObject, boolean sleeps) {
    public static final String KEDA_API = "keda.sh/v1alpha1";
    public static final String SCALED_OBJECT = "ScaledObject";

    /**
     * Returns a KEDA autoscaler, whose minimum is zero unless its settings specify another one.
     *
     * @param settings the spec of the ScaledObject
     */
    public static Autoscaler ofKeda(ObjectRef target, String name, JsonNode settings) {
        return new Autoscaler(
                target,
                new ObjectRef(KEDA_API, SCALED_OBJECT, target.namespace(), name),
                settings.path("minReplicaCount").asInt(0) == 0
                        || settings.path("idleReplicaCount").asInt(1) == 0);
    }

    /** Returns the autoscalers that a command lists or shares, and those that operators create for its objects. */
    public static List<Autoscaler> of(Command command) {
        List<Autoscaler> all = new ArrayList<>();
        for (JsonNode object : Stream.concat(command.objects().stream(), command.shared().stream())
                .distinct()
                .toList()) {
            ObjectRef ref = ObjectRef.of(object);
            JsonNode spec = object.path("spec");
            OperatorManagedKinds.of(ref)
                    .flatMap(kind -> kind.autoscaler(object))
                    .ifPresent(all::add);
            if (ref.kind().equals(SCALED_OBJECT)) {
                target(spec, command).ifPresent(target -> all.add(ofKeda(target, ref.name(), spec)));
            } else if (ref.kind().equals("HorizontalPodAutoscaler")) {
                boolean sleeps = spec.path("minReplicas").asInt(1) == 0;
                target(spec, command).ifPresent(target -> all.add(new Autoscaler(target, null, sleeps)));
            }
        }
        return all;
    }

    /**
     * Returns whether a new version must run one pod, to show that it works, before the autoscaler may scale it to
     * zero. This applies only to KEDA autoscalers that may scale to zero, because the agent uses KEDA to hold that pod.
     */
    public boolean needsStartupVerification() {
        return sleeps && scaledObject != null;
    }

    /** Returns the object that an autoscaler's spec refers to. KEDA's objects may omit the kind of their target. */
    private static Optional<ObjectRef> target(JsonNode spec, Command command) {
        JsonNode target = spec.path("scaleTargetRef");
        return command.objects().stream()
                .map(ObjectRef::of)
                .filter(ref -> ref.name().equals(target.path("name").asText())
                        && ref.kind().equals(target.path("kind").asText("Deployment")))
                .findFirst();
    }
}
