package io.qonnect.testbed.mutant;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A deliberately planted bug.
 *
 * @param name short name with dashes
 * @param breaks what the bug breaks, in one line
 * @param scenario the simulation that must find the bug
 * @param foundBy the invariant that must find the bug
 * @param seed a seed in which that invariant has found the bug. Tests try it first
 * @param patches source changes
 */
public record Mutant(String name, String breaks, Detector scenario, String foundBy, long seed, List<Patch> patches) {
    /** Returns the changed sources by path. */
    public Map<String, String> apply(ProjectSources sources) {
        Map<String, String> changed = new LinkedHashMap<>();
        for (Patch patch : patches) {
            String original = changed.getOrDefault(patch.source(), "");
            changed.put(patch.source(), patch.apply(original.isEmpty() ? sources.text(patch.source()) : original));
        }
        return changed;
    }
}
