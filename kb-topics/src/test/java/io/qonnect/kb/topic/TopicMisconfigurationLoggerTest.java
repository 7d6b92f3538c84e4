package io.qonnect.kb.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.topic.TopicFinding.Severity;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopicMisconfigurationLoggerTest {
    @Test
    void logsEachProblemAndOneLineForAllWarnings() {
        List<String> warn = new ArrayList<>();
        List<String> info = new ArrayList<>();

        new TopicMisconfigurationLogger(warn::add, info::add)
                .log(List.of(
                        new TopicFinding(Severity.Warning, "topic a", "replication.factor", "1", "3"),
                        new TopicFinding(Severity.Warning, "topic b", "replication.factor", "1", "3"),
                        new TopicFinding(Severity.Problem, "topic c", "retention.ms", "5", "-1")));

        assertThat(warn).singleElement().asString().endsWith("topic c: retention.ms is 5; it must be -1.");
        assertThat(info).singleElement().asString().contains("count=2 first=topic a");
    }
}
