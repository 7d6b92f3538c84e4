package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.application.manifest.ToolMarks.Effect;
import io.qonnect.kb.application.manifest.ToolMarks.Mark;
import io.qonnect.kb.reader.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Names the marks of Helm, Argo CD and Flux in an application that QONNECT does not follow as their tool would. */
public final class ToolMarkRemarks {
    private static final int MAX_NAMED = 3;

    private ToolMarkRemarks() {}

    /** Returns one sentence for each such mark, with the objects that have the mark. */
    public static List<String> of(ApplicationSpec spec) {
        Map<String, Set<String>> objectsByRemark = new TreeMap<>();
        for (ComponentSpec component : spec.components()) {
            for (JsonNode object : component.manifests()) {
                for (Mark mark : ToolMarks.of(object)) {
                    // FormatConversion has a note for the hooks of Helm
                    if (mark.effect() == Effect.Unknown
                            || (mark.effect() == Effect.InstallHook
                                    && !mark.key().equals(ToolMarks.HELM_HOOK))) {
                        objectsByRemark
                                .computeIfAbsent(remarkOn(mark), remark -> new TreeSet<>())
                                .add(ObjectIds.of(object).replace('/', ' '));
                    }
                }
            }
        }
        List<String> remarks = new ArrayList<>();
        objectsByRemark.forEach((remark, objects) -> remarks.add(remark + ": "
                + String.join(", ", objects.stream().limit(MAX_NAMED).toList())
                + (objects.size() > MAX_NAMED ? " and " + (objects.size() - MAX_NAMED) + " more." : ".")));
        return remarks;
    }

    private static String remarkOn(Mark mark) {
        String written = mark.tool() + "'s mark " + SafeText.quoted(mark.key() + ": " + mark.value());
        return mark.effect() == Effect.Unknown
                ? "QONNECT does not follow " + written
                : "Applied together with all other objects, although " + written + " asks for an order";
    }
}
