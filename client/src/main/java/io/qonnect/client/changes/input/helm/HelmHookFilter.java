package io.qonnect.client.changes.input.helm;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.application.manifest.ToolMarks.Effect;
import io.qonnect.kb.application.manifest.ToolMarks.Mark;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which hooks of Helm and Argo CD become part of an application. Helm waits for a hook that runs a Job or a Pod
 * before it continues. The objects of an application are applied together, so such a hook is refused unless the user
 * chooses how to treat it. Hooks for deletion, rollback and tests are left out when the application is read.
 */
public final class HelmHookFilter {
    /** The user's choice for all hooks. */
    public enum HookPolicy {
        /** Leave all hooks out. */
        none,
        /** Apply the hooks of installations and upgrades together with all other objects. */
        all
    }

    private static final Set<String> RUNS = Set.of("Job", "Pod");

    private final @Nullable HookPolicy choice;
    private final List<String> leftOut = new ArrayList<>();

    /** One problem for each refused hook. */
    public final List<Problem> problems = new ArrayList<>();

    public HelmHookFilter(@Nullable HookPolicy choice) {
        this.choice = choice;
    }

    /** Whether the object becomes part of the application. Records hooks that are refused or left out. */
    public boolean keeps(LocatedValue object) {
        Optional<Mark> found = ToolMarks.lifecycleMark(object.value()).filter(Mark::isHook);
        if (found.isEmpty()) {
            return true;
        }
        Mark mark = found.get();
        Optional<LocatedValue> hook = object.field("metadata")
                .flatMap(metadata -> metadata.field("annotations"))
                .flatMap(annotations -> annotations.field(mark.key()));
        String events = hook.orElseThrow().value().asText();
        if (choice == HookPolicy.none) {
            leftOut.add(ManifestObjects.name(object) + " (" + events + ")");
            return false;
        }
        // Argo CD's hooks of an installation get a remark instead, because a refusal would break publishers that work.
        if (choice == null
                && mark.effect() == Effect.InstallHook
                && mark.key().equals(ToolMarks.HELM_HOOK)
                && RUNS.contains(object.value().path("kind").asText())) {
            problems.add(hook.get()
                    .problem(
                            ErrorCodes.HELM_HOOK,
                            "has Helm run " + ManifestObjects.name(object) + " at a certain time (" + events + ")",
                            "the objects of an application are applied together",
                            "Leave hooks out with --hooks none, or have them run beside everything else with --hooks"
                                    + " all"));
        }
        return true;
    }

    /** Returns a sentence about the hooks that were left out. */
    public List<String> remarks() {
        return leftOut.isEmpty() ? List.of() : List.of("Hooks left out: " + String.join(", ", leftOut) + ".");
    }
}
