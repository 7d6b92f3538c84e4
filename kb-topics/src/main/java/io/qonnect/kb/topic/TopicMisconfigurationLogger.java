package io.qonnect.kb.topic;

import java.util.List;
import java.util.function.Consumer;

/** Logs wrong settings of Kafka: each one that breaks a guarantee, and one line for all that only reduce safety. */
public final class TopicMisconfigurationLogger {
    private final Consumer<String> warn;
    private final Consumer<String> info;

    public TopicMisconfigurationLogger(Consumer<String> warn, Consumer<String> info) {
        this.warn = warn;
        this.info = info;
    }

    public void log(List<TopicFinding> findings) {
        sentences(findings, TopicFinding.Severity.Problem)
                .forEach(problem -> warn.accept("Kafka is not set up as it must be. what=" + problem));
        List<String> warnings = sentences(findings, TopicFinding.Severity.Warning);
        if (!warnings.isEmpty()) {
            info.accept(
                    "Some Kafka settings reduce reliability. count=" + warnings.size() + " first=" + warnings.get(0));
        }
    }

    private static List<String> sentences(List<TopicFinding> findings, TopicFinding.Severity severity) {
        return findings.stream()
                .filter(finding -> finding.severity() == severity)
                .map(TopicFinding::sentence)
                .toList();
    }
}
