package io.qonnect.client.publish;

import io.qonnect.kb.reader.ErrorCodes;
import io.qonnect.kb.reader.LocatedValue;
import io.qonnect.kb.reader.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of Helm's hooks become part of an application. Helm waits for a hook that runs a Job or a Pod before it
 * continues. The objects of an application are applied together, so such a hook is refused unless the user chooses how
 * to treat it. Hooks for deletion, rollback and tests are left out when the application is read.
 */
public final class HelmHookFilter {
    /** The user's choice for all hooks. */
    public enum HookPolicy {
        /** Leave all hooks out. */
        none,
        /** Apply the hooks of installations and upgrades together with all other objects. */
        all
    }

    private static final String ANNOTATION = "helm.sh/hook";
    private static final Set<String> IN_ORDER = Set.of("pre-install", "post-install", "pre-upgrade", "post-upgrade");
    private static final Set<String> RUNS = Set.of("Job", "Pod");

    private final @Nullable HookPolicy choice;
    private final List<String> leftOut = new ArrayList<>();

    /** One problem for each refused hook. */
    final List<Problem> problems = new ArrayList<>();

    HelmHookFilter(@Nullable HookPolicy choice) {
        this.choice = choice;
    }

    /** Whether the object becomes part of the application. Records hooks that are refused or left out. */
    boolean keeps(LocatedValue object) {
        Optional<LocatedValue> hook = object.field("metadata")
                .flatMap(metadata -> metadata.field("annotations"))
                .flatMap(annotations -> annotations.field(ANNOTATION));
        if (hook.isEmpty()) {
            return true;
        }
        String events = hook.get().value().asText();
        if (choice == HookPolicy.none) {
            leftOut.add(ManifestObjects.name(object) + " (" + events + ")");
            return false;
        }
        boolean inOrder = Stream.of(events.split(",", -1))
                .map(event -> event.strip().toLowerCase(Locale.ROOT))
                .anyMatch(IN_ORDER::contains);
        if (choice == null
                && inOrder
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
    List<String> remarks() {
        return leftOut.isEmpty() ? List.of() : List.of("Hooks left out: " + String.join(", ", leftOut) + ".");
    }
}
