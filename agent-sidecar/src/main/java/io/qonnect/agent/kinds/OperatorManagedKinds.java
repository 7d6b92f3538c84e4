package io.qonnect.agent.kinds;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.camel.CamelKindHandler;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.operators.OperatorManagedKind;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** All kinds whose pods an operator creates. */
public final class OperatorManagedKinds {
    public static final List<OperatorManagedKind> ALL = List.of(new CamelKindHandler());

    private OperatorManagedKinds() {}

    public static Optional<OperatorManagedKind> of(ObjectRef ref) {
        return ALL.stream().filter(kind -> kind.isFor(ref)).findFirst();
    }

    /** Returns the kind whose operator created a pod. */
    public static Optional<OperatorManagedKind> ofPod(JsonNode pod) {
        JsonNode labels = pod.path("metadata").path("labels");
        return ALL.stream().filter(kind -> labels.has(kind.podLabel())).findFirst();
    }

    /** Returns the owners of the pods that operators create for some of these objects. */
    public static List<ObjectOwner> podOwners(Collection<ObjectRef> refs) {
        return refs.stream()
                .filter(ref -> of(ref).isPresent())
                .map(ref -> ObjectOwner.ofOperated(ref.namespace(), ref.name()))
                .toList();
    }

    /** Whether an object runs an image that another cluster has built. */
    public static boolean hasReusedImage(JsonNode object) {
        ObjectRef ref = ObjectRef.of(object);
        return of(ref).filter(kind -> kind.pods(object, ref).taken() != null).isPresent();
    }
}
