package io.qonnect.client.doctor;

import io.qonnect.client.doctor.Finding.Area;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the Kafka Streams process is running and that clusters are scored for every application, and reports
 * refused specs.
 */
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
                    DisplayFormatter.count(view.unreadable(), "record")
                            + " from other parts of QONNECT could not be parsed, and has no effect.",
                    "Bring all parts to one version.",
                    RunbookEntry.RECORD_UNREADABLE));
        }
        checkSpecsTopic(snapshot, findings);
        refused(snapshot, findings);
        return findings;
    }

    /**
     * Returns a finding if the consumer group of a Streams application has no members, lags by more than
     * {@link #BEHIND_AFTER}, or cannot be inspected.
     */
    private static Optional<Finding> group(DiagnosisInput snapshot, DiagnosisInput.Group group) {
        boolean scores = group.id().equals(Topics.SCORE_GROUP);
        if (group.fault() != null) {
            return Optional.of(Finding.warning(
                    Area.scoring,
                    "Cannot check whether Streams "
                            + (scores ? "accepts and scores wishes" : "follows the reports of clusters")
                            + ". Kafka's answer about the consumer group " + group.id() + ": "
                            + DisplayFormatter.plain(group.fault()) + ".",
                    "Give this user the rights that `" + snapshot.commands().of("acls operator") + "` prints.",
                    RunbookEntry.NOTHING_SCORED));
        }
        Instant since = group.since();
        Duration waits = since == null ? Duration.ZERO : Duration.between(since, snapshot.at());
        if (!group.members().isEmpty() && waits.compareTo(BEHIND_AFTER) <= 0) {
            return Optional.empty();
        }
        String subject = group.members().isEmpty() ? "No instance of Streams" : "Streams is behind: it no longer";
        String what = scores ? " takes in wishes and scores them" : " follows the reports of clusters";
        String backlog = since == null
                ? "Nothing waits for it yet."
                : (group.wishes() > 0
                                ? "Neither accepted nor refused: "
                                        + DisplayFormatter.count(group.wishes(), "wish", "wishes") + ". "
                                : "")
                        + "The oldest record that waits is of " + since.truncatedTo(ChronoUnit.SECONDS) + ", "
                        + DisplayFormatter.span(waits) + " ago.";
        return Optional.of(Finding.problem(
                Area.scoring,
                subject + what + " (consumer group " + group.id() + "). " + backlog,
                "See whether a Streams instance runs, and what it says: " + snapshot.logLocation("streams-1")
                        + ". What runs in the clusters goes on meanwhile.",
                RunbookEntry.NOTHING_SCORED));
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
                    DisplayFormatter.count(wanted.size(), "application") + ", each scored at its newest wish."));
        } else {
            findings.add(Finding.problem(
                    Area.scoring,
                    "Without a score of the newest wish: " + unscored.size() + " of "
                            + DisplayFormatter.count(wanted.size(), "application") + ", such as "
                            + DisplayFormatter.app(unscored.get(0))
                            + ".",
                    "Look again in some seconds. If it stays so, see whether a Streams instance runs, and what it says: "
                            + snapshot.logLocation("streams-1") + ".",
                    RunbookEntry.NOTHING_SCORED));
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
                    "The inbox of specs ends at offset " + end + ", but generation " + newest
                            + " was accepted from it: it was made anew, or lost its end, and changes of known"
                            + " applications are passed over.",
                    "Fill it up to where it was; the runbook says how. Find out who may delete topics.",
                    RunbookEntry.INBOX_BEHIND));
        }
    }

    private static void refused(DiagnosisInput snapshot, List<Finding> findings) {
        List<DeadLetter> deadLetters = snapshot.view().refusedSpecs();
        if (deadLetters.isEmpty()) {
            return;
        }
        DeadLetter newest = deadLetters.get(deadLetters.size() - 1);
        String key = newest.key();
        AppKey application = application(key);
        // suggest the events command for this application only, because newer events of other applications may soon
        // push the refusal out of the full list
        String inspectCommand = application == null
                ? snapshot.commands().of("events")
                : snapshot.commands().of("events " + application);
        findings.add(Finding.warning(
                Area.scoring,
                DisplayFormatter.count(deadLetters.size(), "record") + " of specs refused; the newest "
                        + (key == null ? "" : "(key \"" + DisplayFormatter.plain(key) + "\") ") + "at offset "
                        + newest.offset()
                        + ": " + newest.code() + ".",
                "`" + inspectCommand + "` says why. Accepted wishes stay in force.",
                RunbookEntry.SPEC_REFUSED));
    }

    /** Returns the application that a key names; null = the key is not a valid name. */
    private static @Nullable AppKey application(@Nullable String key) {
        try {
            return key == null ? null : AppKey.parse(key);
        } catch (IllegalArgumentException noName) {
            return null;
        }
    }
}
