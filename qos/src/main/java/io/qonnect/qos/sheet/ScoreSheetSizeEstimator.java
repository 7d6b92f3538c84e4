package io.qonnect.qos.sheet;

import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.MoveProposals;
import io.qonnect.kb.score.ValueNotes;
import io.qonnect.qos.objective.RawObjectiveValue;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Estimates upper bounds for the JSON size of a score sheet's parts without serialising them. Names are ASCII, and long
 * texts are cut.
 */
final class ScoreSheetSizeEstimator {
    /** Maximum length of a rejection's text, in characters. */
    static final int TEXT = 160;

    private static final int OVERHEAD = 160;
    private static final int CANDIDATE = 60;
    private static final int TERM = 250;
    private static final int PART = 48;
    private static final int NOTES = 72;
    private static final int ENTRY = 16;
    private static final int ESCAPED = 6;

    private ScoreSheetSizeEstimator() {}

    static int of(String component, Map<String, Integer> reasons, List<ClusterRejection> rejections) {
        int size = OVERHEAD + component.length();
        for (String code : reasons.keySet()) {
            size += code.length() + ENTRY;
        }
        for (ClusterRejection rejection : rejections) {
            size += rejection.cluster().length() + rejection.code().length() + text(rejection.text()) + 3 * ENTRY;
        }
        return size;
    }

    static int of(ScoredCluster scored) {
        return CANDIDATE + scored.cluster().length() + (scored.broken() == 0 ? 0 : ENTRY);
    }

    static int ofTerms(ScoredCluster scored) {
        int size = 0;
        for (ScoredCluster.ObjectiveScore part : scored.parts()) {
            RawObjectiveValue raw = part.raw();
            size += TERM
                    + raw.unit().length()
                    + text(raw.source())
                    + PART * raw.parts().size()
                    + of(raw.notes());
        }
        return size;
    }

    private static int of(ValueNotes notes) {
        return notes.equals(ValueNotes.NONE)
                ? 0
                : NOTES
                        + text(Objects.requireNonNullElse(notes.problem(), ""))
                        + text(Objects.requireNonNullElse(notes.basis(), ""))
                        + notes.estimated().stream()
                                .mapToInt(metric -> metric.length() + 3)
                                .sum();
    }

    /** Returns the size of a text in JSON, in bytes. */
    private static int text(String text) {
        int size = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ') {
                size += ESCAPED;
            } else if (c < 0x80) {
                size += c == '"' || c == '\\' ? 2 : 1;
            } else {
                size += 3;
            }
        }
        return size;
    }

    static ClusterRejection truncate(ClusterRejection rejection) {
        String text = rejection.text();
        return text.length() <= TEXT
                ? rejection
                : new ClusterRejection(rejection.cluster(), rejection.code(), text.substring(0, TEXT - 3) + "...");
    }

    static int of(List<MoveProposals> offers) {
        int size = 0;
        for (MoveProposals from : offers) {
            size += CANDIDATE + from.from().length() + text(Objects.requireNonNullElse(from.heldBack(), ""));
            size += from.worthwhile().stream()
                    .mapToInt(offer -> 2 * ENTRY
                            + offer.cluster().length()
                            + (offer.price() == null ? 0 : ENTRY + text(offer.price())))
                    .sum();
        }
        return size;
    }
}
