package io.qonnect.streams.intake;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.streams.core.IncomingRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Refuses a version that an earlier release has made from the stored wish, as {@code set qos} and {@code rollback} do,
 * if the wish has fields that this earlier release drops. Anybody else may leave those fields out.
 */
final class EarlierExportCheck {
    /**
     * The fields that the exporter of every earlier release writes, also with their default values. A document that
     * has them all is taken for an export, because no header tells an export from a user's own file.
     */
    private static final List<String> ALWAYS_EXPORTED = List.of(
            "/spec/qos/weights",
            "/spec/qos/algorithm",
            "/spec/qos/whenUnknown",
            "/spec/failover/fencing",
            "/spec/failover/cluster/tolerationSeconds",
            "/spec/rescheduling/minImprovementPercent",
            "/spec/rescheduling/cooldown");

    /**
     * The fields that earlier releases do not know, each with the test whether a spec has it. Labels are not among
     * them: earlier releases accept a document with labels, and their commands must go on working for it.
     */
    private static final Map<String, Predicate<ApplicationSpec>> FIELDS_OF_REVISION_1 = new TreeMap<>(Map.of(
            "spread",
            ApplicationSpec::hasSpread,
            "data",
            spec -> spec.components().stream().anyMatch(component -> component.data() != null),
            "rollout",
            spec -> spec.rollout() != null,
            "claims",
            spec -> !spec.claims().isEmpty(),
            "traffic",
            spec -> spec.components().stream()
                    .flatMap(component -> component.connectivity().stream())
                    .anyMatch(call -> call.traffic() != null),
            "ignoreDifferences",
            spec -> spec.components().stream()
                    .anyMatch(component -> !component.ignoreDifferences().isEmpty()),
            "a move by hand",
            spec -> !spec.movesByHand().isEmpty()));

    /** The fields that revision 1 does not know either. */
    private static final Map<String, Predicate<ApplicationSpec>> FIELDS_OF_REVISION_2 = new TreeMap<>(Map.of(
            "hooks",
            ApplicationSpec::ordersHooks,
            "run",
            spec -> !spec.runs().isEmpty(),
            "maxFailures",
            spec -> spec.rollout() != null && spec.rollout().maxFailures() != null,
            "waves by label",
            spec -> spec.rollout() != null && spec.rollout().waves().stream().anyMatch(RolloutSpec.Wave::hasLabels),
            "namespaceLabels",
            spec -> spec.components().stream()
                    .anyMatch(component -> !component.namespaceLabels().isEmpty()),
            "overrides",
            spec -> spec.components().stream()
                    .anyMatch(component -> !component.overrides().isEmpty())));

    private EarlierExportCheck() {}

    /**
     * Returns why a record must not replace the current version; empty = it may.
     *
     * @param written what the reader has made of the document
     */
    static Optional<Problem> problem(
            IncomingRecord record, JsonNode document, ApplicationSpec written, CurrentVersion current) {
        boolean exported = record.revision() < RecordHeaders.CURRENT_REVISION
                && ALWAYS_EXPORTED.stream()
                        .noneMatch(field -> document.at(field).isMissingNode());
        // a record that is not above the current version is being read again, and was judged at its time
        if (!exported || record.offset() <= current.generation()) {
            return Optional.empty();
        }
        Optional<ApplicationSpec> inForce = current.wish().get().wanted();
        List<String> dropped = Stream.of(FIELDS_OF_REVISION_1, FIELDS_OF_REVISION_2)
                .skip(record.revision())
                .flatMap(fields -> fields.entrySet().stream())
                .filter(field -> inForce.filter(field.getValue()).isPresent()
                        && !field.getValue().test(written))
                .map(Map.Entry::getKey)
                .toList();
        return dropped.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.ofDocument(
                        ErrorCodes.EARLIER_EXPORT,
                        "was exported by an earlier release of QONNECT, and lacks what generation "
                                + current.generation() + " has: " + String.join(", ", dropped),
                        "an earlier release drops the fields that it does not know",
                        "Make the change with a command line or gateway of the version that Streams runs"));
    }
}
