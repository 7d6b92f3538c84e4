package io.qonnect.admission.change;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a version that takes a claim or a workload from a component with {@code data}. What says which cluster has the
 * current data is recorded under the component's name, so the taker could not tell an old copy from the data.
 */
final class DataHandoverCheck {
    private DataHandoverCheck() {}

    /** Returns a problem for each component with {@code data} that would lose such an object to another one. */
    static List<Problem> problems(ApplicationSpec before, ApplicationSpec after) {
        return before.components().stream()
                .flatMap(giver -> guardedObjects(giver)
                        .filter(object -> after.component(giver.name())
                                .filter(next -> ObjectIds.listedBy(next).contains(object))
                                .isEmpty())
                        .flatMap(object -> listers(after, object)
                                .filter(taker -> listers(before, object).noneMatch(taker::equals))
                                .map(taker -> problem(object, giver.name(), taker)))
                        .limit(1))
                .toList();
    }

    /** Returns why an object cannot be taken from another application, as a remedy; empty = data is not in the way. */
    static Optional<String> whyNotTaken(String object, ApplicationSpec holder) {
        return holder.components().stream()
                .filter(component -> guardedObjects(component).anyMatch(object::equals))
                .findFirst()
                .map(giver -> "Its component " + giver.name()
                        + " has data, so its PVCs and workloads cannot be taken over. Remove data there, wait until it serves, and"
                        + " then take the object over");
    }

    /** Returns the claims and workloads of a component with {@code data}, claims first. */
    private static Stream<String> guardedObjects(ComponentSpec component) {
        return component.data() == null
                ? Stream.empty()
                : ObjectIds.listedBy(component).stream()
                        .filter(id -> ObjectIds.isClaim(id)
                                || List.of("Deployment", "StatefulSet").contains(ObjectIds.kind(id)))
                        .sorted(Comparator.comparing(id -> !ObjectIds.isClaim(id)));
    }

    private static Stream<String> listers(ApplicationSpec spec, String object) {
        return spec.components().stream()
                .filter(component -> ObjectIds.listedBy(component).contains(object))
                .map(ComponentSpec::name);
    }

    private static Problem problem(String object, String giver, String taker) {
        return Problem.atPath(
                ErrorCodes.CANNOT_MOVE_DATA,
                "component " + taker,
                "would get " + ObjectIds.kind(object) + " " + SafeText.plain(ObjectIds.name(object)) + " from " + giver,
                "a PVC or workload cannot be taken from a component that has data in the version in force",
                "Take two versions, and wait until each serves: remove data from " + giver
                        + ", then pass the object on and add data again. Or leave the object in " + giver);
    }
}
