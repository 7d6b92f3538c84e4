package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.application.manifest.ToolMarks.Effect;
import io.qonnect.kb.application.manifest.ToolMarks.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A mark of Helm, Argo CD or Flux that QONNECT does not follow as its tool would.
 *
 * @param written the mark's key and value
 * @param objects kind and name of the objects that have the mark
 */
public record UnfollowedMark(String tool, String written, boolean asksForOrder, List<String> objects) {
    /** Returns the marks of an application, first those that ask for an order. */
    public static List<UnfollowedMark> in(ApplicationSpec spec) {
        Map<Mark, Set<String>> marked =
                new TreeMap<>(Comparator.comparing((Mark mark) -> mark.effect() == Effect.Unknown)
                        .thenComparing(Mark::tool)
                        .thenComparing(Mark::key)
                        .thenComparing(Mark::value));
        for (ComponentSpec component : spec.components()) {
            for (JsonNode object : component.manifests()) {
                for (Mark mark : ToolMarks.of(object)) {
                    if (component.orderedHooks()
                            && Hooks.isHook(object)
                            && (mark.isHook() || mark.key().equals(ToolMarks.SYNC_WAVE))) {
                        continue;
                    }
                    // FormatConversion has a note for the hooks of Helm
                    if (mark.effect() == Effect.Unknown
                            || (mark.effect() == Effect.InstallHook
                                    && !mark.key().equals(ToolMarks.HELM_HOOK))) {
                        marked.computeIfAbsent(mark, first -> new TreeSet<>())
                                .add(ObjectIds.of(object).replace('/', ' '));
                    }
                }
            }
        }
        List<UnfollowedMark> marks = new ArrayList<>();
        marked.forEach((mark, objects) -> marks.add(new UnfollowedMark(
                mark.tool(),
                mark.key() + ": " + mark.value(),
                mark.effect() == Effect.InstallHook,
                List.copyOf(objects))));
        return marks;
    }
}
