package io.qonnect.client.store.versions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.patch.ChangeDelta;
import com.github.difflib.patch.Chunk;
import com.github.difflib.patch.Patch;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.ClusterLimit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares two versions of an application as YAML. Values of Secrets are masked, but the masks show whether a value has
 * changed.
 */
public final class SpecDiffGenerator {
    private static final int CONTEXT_LINES = 3;

    /**
     * Limits the search for the shortest diff, whose time and memory grow with the square of the number of changed
     * lines.
     */
    private static final int MAX_CHANGED_LINES = 1_500;

    private SpecDiffGenerator() {}

    /**
     * One of the two things that are compared.
     *
     * @param label its name in the head of the diff, such as {@code generation 7}
     * @param spec null = the application does not exist
     */
    public record Side(String label, @Nullable ApplicationSpec spec) {
        public static Side of(long generation, @Nullable ApplicationSpec spec) {
            return new Side("generation " + generation, spec);
        }
    }

    /** Returns a unified diff; empty = the two are the same. */
    public static String of(AppKey application, Side from, Side to) {
        ApplicationSpec earlier = comparable(from.spec(), to.spec());
        ApplicationSpec later = comparable(to.spec(), from.spec());
        ObjectNode before = document(application, earlier);
        ObjectNode after = document(application, later);
        SecretValueMasker.hide(before, after);
        List<String> old = lines(before, earlier, later);
        List<String> now = lines(after, later, earlier);
        if (old.equals(now)) {
            return "";
        }
        List<String> diff = UnifiedDiffUtils.generateUnifiedDiff(
                application + " " + from.label(), application + " " + to.label(), old, patch(old, now), CONTEXT_LINES);
        return String.join("\n", diff) + "\n";
    }

    private static ObjectNode document(AppKey application, @Nullable ApplicationSpec spec) {
        return spec == null ? Json.mapper().createObjectNode() : SecretValueMasker.unmasked(application, spec);
    }

    /**
     * Returns a version of an earlier release with the cluster names as the other version has them, wherever both allow the same clusters. That release did not record which names the user wrote.
     */
    private static @Nullable ApplicationSpec comparable(
            @Nullable ApplicationSpec spec, @Nullable ApplicationSpec other) {
        if (spec == null || other == null || spec.followsUse()) {
            return spec;
        }
        ApplicationSpec marked =
                ClusterLimit.markDerived(spec, ClusterLimit.of(other).clusters());
        return !other.followsUse()
                ? marked
                : marked.withComponents(marked.components().stream()
                        .map(component -> other.component(component.name())
                                .map(ComponentSpec::affinity)
                                .filter(affinity -> affinity.clusterNames()
                                        .equals(component.affinity().clusterNames()))
                                .map(affinity -> component.withAffinity(new ClusterAffinity(
                                        affinity.clusterNames(),
                                        component.affinity().matchLabels(),
                                        component.affinity().exclude(),
                                        affinity.writtenNames())))
                                .orElse(component))
                        .toList());
    }

    /** Returns the lines of a document, after comments on what the version has although the document does not say it. */
    private static List<String> lines(
            ObjectNode document, @Nullable ApplicationSpec spec, @Nullable ApplicationSpec other) {
        if (spec == null) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        List<String> limit = ClusterLimit.of(spec).clusters();
        if (!limit.isEmpty()) {
            lines.add("# confined by its tenant to " + String.join(", ", limit));
        }
        if (!spec.followsUse() && other != null && other.followsUse() && spec.dependsOnUse()) {
            lines.add("# accepted by an earlier release: placement ignores the PVCs and policies that pods use");
        }
        if (other != null && spec.leavesMeshObjects() && !other.leavesMeshObjects()) {
            lines.add("# accepted by an earlier release: mesh objects stay with the components that list them");
        }
        lines.addAll(DisplayFormatter.yaml(document).lines().toList());
        return lines;
    }

    private static Patch<String> patch(List<String> old, List<String> now) {
        try {
            return DiffUtils.diff(old, now, new StepLimit());
        } catch (TooManyChanges tooManyChanges) {
            return oneBlock(old, now);
        }
    }

    /** Returns a patch that replaces everything from the first changed line to the last. */
    private static Patch<String> oneBlock(List<String> old, List<String> now) {
        int shorter = Math.min(old.size(), now.size());
        int head = 0;
        while (head < shorter && old.get(head).equals(now.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter && old.get(old.size() - 1 - tail).equals(now.get(now.size() - 1 - tail))) {
            tail++;
        }
        Patch<String> patch = new Patch<>();
        patch.addDelta(new ChangeDelta<>(
                new Chunk<>(head, old.subList(head, old.size() - tail)),
                new Chunk<>(head, now.subList(head, now.size() - tail))));
        return patch;
    }

    private static final class TooManyChanges extends RuntimeException {}

    /**
     * Aborts the search for the shortest diff when there are too many changed lines. Each step of the search allows one
     * more changed line.
     */
    private static final class StepLimit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int step, int steps) {
            if (step > MAX_CHANGED_LINES) {
                throw new TooManyChanges();
            }
        }

        @Override
        public void diffEnd() {}
    }
}
