package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that the Kafka Streams process is running and that clusters are scored for every application. */
final class ScoringChecks {
    /**
     * Lag after which the Kafka Streams process counts as behind. Streams normally processes a record within about a
     * second, and takes longer after instances were started or stopped.
     */
    private static final Duration BEHIND_AFTER = Duration.ofSeconds(30);

    private ScoringChecks() {}

    static List<Finding> of(DiagnosisInput snapshot) {
        FederationView view = snapshot.view();
        List<Finding> findings = new ArrayList<>();
        snapshot.kafka().groups().forEach(group -> group(snapshot, group).ifPresent(findings::add));
        unscored(snapshot, findings);
        if (view.unreadable() > 0) {
            findings.add(Finding.warning(
                    Area.scoring,
                    "This version cannot read " + DisplayFormatter.count(view.unreadable(), "message")
                            + " of other parts of QONNECT.",
                    "Bring all parts to one version.",
                    RunbookEntry.RECORD_UNREADABLE));
        }
        checkSpecsTopic(snapshot, findings);

        return findings;
    }

    /**
     * Returns a finding if the consumer group of a Streams application has no members, lags by more than
     * {@link #BEHIND_AFTER}, or cannot be inspected.
     */
    private static Optional<Finding> group(DiagnosisInput snapshot, DiagnosisInput.Group group) {
        String work = group.id().equals(Topics.SCORE_GROUP)
                ? "takes in changes of applications"
                : "follows the reports of clusters";
        if (group.fault() != null) {
            return Optional.of(Finding.warning(
                            Area.scoring,
                            "Cannot check whether Streams " + work + ".",
                            "Give this user the rights that `"
                                    + snapshot.commands().of("acls operator") + "` prints.",
                            RunbookEntry.NOTHING_SCORED)
                    .withDetail("Kafka's answer about the consumer group " + group.id() + ": "
                            + DisplayFormatter.plain(group.fault()) + "."));
        }
        Instant since = group.since();
        Duration waits = since == null ? Duration.ZERO : Duration.between(since, snapshot.at());
        if (!group.members().isEmpty() && waits.compareTo(BEHIND_AFTER) <= 0) {
            return Optional.empty();
        }
        String subject = group.members().isEmpty() ? "No instance of Streams " : "Streams is behind: it no longer ";
        String changes = group.wishes() > 0
                ? " Neither accepted nor refused: " + DisplayFormatter.count(group.wishes(), "change") + "."
                : "";
        String backlog = since == null
                ? "nothing waits yet."
                : "the oldest record that waits is of " + since.truncatedTo(ChronoUnit.SECONDS) + ", "
                        + DisplayFormatter.span(waits) + " ago.";
        return Optional.of(Finding.problem(
                        Area.scoring,
                        subject + work + "." + changes,
                        "See whether a Streams instance runs, and what it says: " + snapshot.logLocation("streams-1")
                                + ". What runs in the clusters goes on meanwhile.",
                        RunbookEntry.NOTHING_SCORED)
                .withSince(since)
                .withDetail("Consumer group " + group.id() + ": " + backlog));
    }

    private static void unscored(DiagnosisInput snapshot, List<Finding> findings) {
        FederationView view = snapshot.view();
        List<Wish> wanted =
                view.wishes().values().stream().filter(w -> !w.deleted()).toList();
        List<AppKey> unscored = wanted.stream()
                .filter(w -> view.sheet(w.application())
                        .filter(s -> s.generation() >= w.generation())
                        .isEmpty())
                .map(Wish::application)
                .toList();
        if (unscored.isEmpty() && !findings.isEmpty()) {
            // do not report scoring as ok: an earlier finding shows a problem of the Kafka Streams process, so the next
            // application version may not be scored
            return;
        }
        if (unscored.isEmpty()) {
            findings.add(Finding.ok(
                    Area.scoring,
                    DisplayFormatter.count(wanted.size(), "application") + ", each scored at its newest version."));
        } else {
            findings.add(Finding.problem(
                            Area.scoring,
                            "The newest version of " + DisplayFormatter.app(unscored.get(0))
                                    + (unscored.size() == 1
                                            ? ""
                                            : " and of "
                                                    + DisplayFormatter.count(unscored.size() - 1L, "other application"))
                                    + " cannot be placed yet, because no cluster is scored for it.",
                            "Look again in some seconds. If it stays so, see whether a Streams instance runs, and what it says: "
                                    + snapshot.logLocation("streams-1") + ".",
                            RunbookEntry.NOTHING_SCORED)
                    .withSubjects(Subject.of(unscored.get(0))));
        }
    }

    /**
     * Reports a {@code specs} topic that was recreated or has lost its newest records. An application's generation is
     * an offset in that topic, so the end offset must be above every generation.
     */
    private static void checkSpecsTopic(DiagnosisInput snapshot, List<Finding> findings) {
        long end = snapshot.kafka().specsEnd();
        long newest = snapshot.view().wishes().values().stream()
                .mapToLong(Wish::generation)
                .max()
                .orElse(-1);
        if (end >= 0 && end <= newest) {
            findings.add(Finding.problem(
                            Area.scoring,
                            "Changes of known applications are ignored, because Kafka has lost earlier ones.",
                            "Fill the gap as the runbook says. Find out who may delete data in Kafka.",
                            RunbookEntry.INBOX_BEHIND)
                    .withDetail(Topics.SPECS + " ends at offset " + end + ", but generation " + newest
                            + " was accepted from it: it was made anew, or lost its end."));
        }
    }
}
