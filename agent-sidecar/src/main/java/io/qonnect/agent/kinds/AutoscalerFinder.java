package io.qonnect.agent.kinds;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.scaling.Autoscaler;
import io.qonnect.kb.command.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the autoscalers of a command. */
public final class AutoscalerFinder {
    private AutoscalerFinder() {}

    /** Returns the autoscalers that a command lists or shares, and those that operators create for its objects. */
    public static List<Autoscaler> in(Command command) {
        List<Autoscaler> all = new ArrayList<>();
        for (JsonNode object : Stream.concat(command.objects().stream(), command.shared().stream())
                .distinct()
                .toList()) {
            ObjectRef ref = ObjectRef.of(object);
            JsonNode spec = object.path("spec");
            OperatorManagedKinds.of(ref)
                    .flatMap(kind -> kind.autoscaler(object))
                    .ifPresent(all::add);
            if (ref.kind().equals(Autoscaler.SCALED_OBJECT)) {
                target(spec, command).ifPresent(target -> all.add(Autoscaler.ofKeda(target, ref.name(), spec)));
            } else if (ref.kind().equals("HorizontalPodAutoscaler")) {
                boolean sleeps = spec.path("minReplicas").asInt(1) == 0;
                target(spec, command).ifPresent(target -> all.add(new Autoscaler(target, null, sleeps)));
            }
        }
        return all;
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
