package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.text.Phrases;
import io.qonnect.kb.topic.TopicCheck;
import io.qonnect.kb.topic.TopicFinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks whether Kafka answers, and whether topics and brokers have the settings that QONNECT requires. */
final class KafkaChecks {

    private static final int MAX_LISTED = 3;

    private static final Impact AWAY = Impact.withoutVictims(
            "QONNECT cannot reach Kafka",
            "Its parts talk only through Kafka, so it decides nothing and sees no new outage. Applications keep running, except those with strict fencing.");

    private KafkaChecks() {}

    /** Returns the finding of a reader that follows Kafka, and has not heard it since the given time. */
    static Finding unheard(Instant since) {
        return Finding.problem(
                        Area.kafka,
                        AWAY.title() + ". " + AWAY.cause(),
                        "Start Kafka's brokers, or repair the network to them. QONNECT then goes on by itself.",
                        RunbookEntry.NO_BROKER)
                .withSince(since)
                .withImpact(AWAY);
    }

    /**
     * Returns the findings about Kafka.
     *
     * @param oneMachine whether the federation runs on one machine, where topics cannot have replicas
     */
    static List<Finding> of(DiagnosisInput.Kafka kafka, boolean oneMachine) {
        if (kafka.refused()) {
            return List.of(Finding.problem(
                    Area.kafka,
                    "Kafka at " + kafka.bootstrap() + " does not let the command line in: " + kafka.fault() + ".",
                    "Give valid client settings with --kafka-config. Leads, Streams and agents have settings of their"
                            + " own; their logs say whether Kafka accepts them.",
                    RunbookEntry.NOT_LET_IN));
        }
        if (kafka.fault() != null) {
            return List.of(Finding.problem(
                            Area.kafka,
                            "No broker answers at " + kafka.bootstrap() + ": " + kafka.fault() + ".",
                            "Start the brokers, or name others with --bootstrap-servers. The member clusters keep running what"
                                    + " they have; nothing is decided meanwhile.",
                            RunbookEntry.NO_BROKER)
                    .withImpact(AWAY));
        }
        if (kafka.topics() == 0) {
            return List.of(Finding.problem(
                            Area.kafka,
                            "Kafka at " + kafka.bootstrap() + " has no data of QONNECT.",
                            "See that this is the Kafka you mean, and that this user may see its data. Leads and Streams set it up when they start.",
                            RunbookEntry.KAFKA_SET_UP)
                    .withDetail("This user sees no topic of QONNECT."));
        }
        List<Finding> findings = new ArrayList<>();
        List<TopicFinding> avoidable = kafka.findings().stream()
                .filter(f -> !oneMachine || !f.setting().equals(TopicCheck.REPLICATION_FACTOR))
                .toList();
        grouped(avoidable).forEach((what, where) -> findings.add(finding(what, where)));
        if (kafka.findings().stream().noneMatch(f -> f.severity() == TopicFinding.Severity.Problem)) {
            findings.add(
                    0,
                    Finding.ok(Area.kafka, "Kafka answers at " + kafka.bootstrap() + ".")
                            .withDetail(kafka.topics() + " topics."));
        }
        return findings;
    }

    /** Groups equal findings, each with all topics or brokers that it applies to. */
    private static Map<TopicFinding, List<String>> grouped(List<TopicFinding> findings) {
        Map<TopicFinding, List<String>> groups = new LinkedHashMap<>();
        for (TopicFinding f : findings) {
            groups.computeIfAbsent(
                            new TopicFinding(f.severity(), "", f.setting(), f.found(), f.wanted()),
                            k -> new ArrayList<>())
                    .add(f.where());
        }
        return groups;
    }

    private static Finding finding(TopicFinding what, List<String> where) {
        if (what.setting().equals(TopicCheck.BROKER_PERMISSION)) {
            return Finding.ok(Area.kafka, "This user may not read Kafka's own settings, so they were not checked.")
                    .withDetail(
                            "`auto.create.topics.enable` must be false. `qonnect acls operator --broker-settings` prints the permission.");
        }
        String places = Phrases.firstOf(where, MAX_LISTED);
        if (what.setting().equals("existence") && what.severity() == TopicFinding.Severity.Warning) {
            return finding(
                            what,
                            "Kafka has no place for the last good versions of applications, so a failed roll-out may be unable to go back.",
                            "Apply the permissions of `qonnect acls` and restart a lead, or create what is missing as the chart does.")
                    .withDetail("Missing: " + places + ".");
        }
        if (what.setting().equals("existence")) {
            return finding(
                            what,
                            "Kafka lacks a part of QONNECT's data.",
                            "Restart a Streams instance: it creates what is missing; first find out who deleted it.")
                    .withDetail("Missing: " + places + ".");
        }
        return finding(
                        what,
                        "Kafka's setting `" + what.setting() + "` is " + what.found() + " in "
                                + DisplayFormatter.count(where.size(), "place") + "; it must be " + what.wanted() + ".",
                        remedy(what, where))
                .withDetail("It is so in " + places + ".");
    }

    private static Finding finding(TopicFinding what, String found, String action) {
        return Finding.builder(
                        Area.kafka,
                        what.severity() == TopicFinding.Severity.Warning
                                ? Finding.Level.warning
                                : Finding.Level.problem,
                        found)
                .action(action)
                .runbook(RunbookEntry.KAFKA_SET_UP)
                .build();
    }

    private static String remedy(TopicFinding what, List<String> where) {
        if (what.setting().equals(TopicCheck.REPLICATION_FACTOR)) {
            return "Take backups regularly. To survive a lost disk, use a Kafka with three brokers.";
        }
        if (what.severity() == TopicFinding.Severity.Warning) {
            return "Set it before anything depends on it.";
        }
        return where.get(0).startsWith(TopicCheck.BROKER)
                ? "Set it in the configuration of the brokers, and restart them one after the other."
                : "`kafka-configs.sh --alter` sets it; a count of partitions cannot be taken back, so ask first.";
    }
}
