package io.qonnect.client.analysis.doctor;

import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.store.RefusedVersion;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reports the changes that Intake refused, until a later change of the same application is accepted. */
final class RefusalChecks {
    /** How long a refusal is reported that has no application to show on, and that no later change may ever end. */
    private static final Duration REPORTED_FOR = Duration.ofDays(1);

    private RefusalChecks() {}

    /** Returns a finding for each of the selected names whose last change was refused. */
    static List<Finding> of(DiagnosisInput snapshot, Predicate<AppKey> selected) {
        return snapshot.view().refusedNames().stream()
                .filter(selected)
                .flatMap(key ->
                        snapshot
                                .view()
                                .refusedVersion(key)
                                .flatMap(refused -> finding(snapshot, key, refused))
                                .stream())
                .sorted(Comparator.comparing(Finding::since, Comparator.nullsLast(Comparator.reverseOrder())))
                .toList();
    }

    private static Optional<Finding> finding(DiagnosisInput snapshot, AppKey key, RefusedVersion refused) {
        String app = DisplayFormatter.app(key);
        Wish current = snapshot.view().wishes().get(key);
        if (current == null || current.deleted()) {
            return ifRecent(snapshot, "The new application " + app, refused);
        }
        return Optional.of(
                finding("The last change of " + app, refused, " Until then the version before it stays in force.")
                        .withHarm(Harm.atRisk)
                        .withSubjects(Subject.of(key))
                        .withRemedies(new Remedy(Remedy.Kind.edit, Subject.of(key))));
    }

    /** Returns a finding for the newest refused change that names no application. */
    static Optional<Finding> withoutName(DiagnosisInput snapshot) {
        return snapshot.view()
                .refusedWithoutName()
                .flatMap(refused -> ifRecent(snapshot, "A change that names no application", refused));
    }

    private static Optional<Finding> ifRecent(DiagnosisInput snapshot, String what, RefusedVersion refused) {
        return refused.at().plus(REPORTED_FOR).isBefore(snapshot.at())
                ? Optional.empty()
                : Optional.of(finding(what, refused, ""));
    }

    private static Finding finding(String what, RefusedVersion refused, String meanwhile) {
        String further =
                refused.problems().stream().skip(1).map(DisplayFormatter::plain).collect(Collectors.joining(" "));
        return Finding.warning(
                        Finding.Area.scoring,
                        what + " was refused: " + refused.firstProblem(),
                        "Correct it, and publish it again." + meanwhile,
                        RunbookEntry.SPEC_REFUSED)
                .withSince(refused.at())
                .withDetail(further.isEmpty() ? null : further);
    }
}
