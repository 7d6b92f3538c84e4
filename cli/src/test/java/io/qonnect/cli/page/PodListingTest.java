package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.status.pods.CopyContents;
import io.qonnect.client.status.pods.PodStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the command line shows of pods, from reports as they are in the topic. */
class PodListingTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final String RUNNING = """
            {"name": "web-a", "state": "Running", "ready": 1, "containers": 1, "node": "n1", "created": "2026-01-01T22:00:00Z"}""";
    private static final String CRASHING = """
            {"name": "web-b", "state": "CrashLoopBackOff", "ready": 1, "containers": 2, "restarts": 4, "node": "n2", "troubled": true,
             "created": "2026-01-02T03:01:00Z", "container": "app", "message": "it ended with exit code 1",
             "exit": {"code": 1, "reason": "Error", "previous": true, "lastWords": "starting\\nno database"}}""";

    private final FederationView view = new FederationView();
    private long offset;

    @BeforeEach
    void serve() {
        put(Topics.DECISIONS, Json.bytes(Decision.barrier(new Stamp(5, 0), "t", "s", NOW, "lead-1")));
        decide(1, CopyState.Serving);
    }

    private void decide(int sequence, CopyState state) {
        Copy copy = Copy.builder("web", "fog-1", state, new Stamp(5, 1))
                .generation(7)
                .replicas(1)
                .request(Resources.ZERO)
                .reason("")
                .build();
        put(
                Topics.DECISIONS,
                Json.bytes(Decision.change(new Stamp(5, sequence), "t", "s", NOW, "lead-1")
                        .application(WEB.application())
                        .generation(7)
                        .copies(List.of(copy))
                        .build()));
    }

    private void report(String details) {
        String known = Json.text(Report.of(
                "i",
                offset,
                ComponentReport.builder(WEB, new Stamp(5, 1), 7, CopyCondition.Available)
                        .podsScheduled(true)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .entries(Map.of("Service/web", List.of("192.0.2.7")))
                        .build()));
        put(
                Topics.reports("fog-1"),
                known.replace("\"condition\"", "\"details\": " + details + ", \"condition\"")
                        .getBytes(StandardCharsets.UTF_8));
    }

    private void reportPods(String... pods) {
        report("{\"pods\": [" + String.join(",", pods) + "]}");
    }

    private void put(String topic, byte[] value) {
        view.accept(TopicRecord.withoutHeaders(
                topic, 0, offset++, NOW.toEpochMilli(), WEB.application().toString(), value));
    }

    private String table() {
        return PodListing.of(Clock.fixed(NOW, ZoneOffset.UTC))
                .table(PodStatus.all(view), false)
                .text();
    }

    private List<String> logs() {
        return PodLogsFormatter.lines(view, WEB.application(), null, Optional.empty());
    }

    @Test
    void listsPodsWithTheirLastLine() {
        reportPods(CRASHING, RUNNING);

        assertThat(table().replaceAll(" +", " ")).isEqualTo("""
                APPLICATION COMPONENT CLUSTER POD READY STATE RESTARTS AGE REASON
                shop web fog-1 web-b 1/2 CrashLoopBackOff 4 3m it ended with exit code 1: no database
                shop web fog-1 web-a 1/1 Running 0 5h -
                """);
        assertThat(logs())
                .containsExactly(
                        "# web in fog-1",
                        "kubectl --context fog-1 -n shop logs web-b -c app --previous",
                        "kubectl --context fog-1 -n shop logs web-a");
    }

    @Test
    void describesAddressesObjectsAndLastWords() {
        report("""
                {"objects": [{"kind": "Deployment", "name": "web", "state": "Progressing"}, {"kind": "Route", "name": "web", "state": "Novel"}],
                 "pods": [%s], "morePods": 12, "moreTroubledPods": 2}""".formatted(CRASHING));

        assertThat(AppDescriptionFormatter.text(view, WEB.application(), new SuggestedCommandFormatter("./qonnect", ""))
                        .replaceAll(" +", " "))
                .contains(
                        "Addresses\n web in fog-1: Service/web at 192.0.2.7\n",
                        " web fog-1 web-b 1/2 CrashLoopBackOff 4 3m n2\n",
                        " web fog-1 Deployment web Progressing\n web fog-1 Route web Unknown\n",
                        """
                         web in fog-1: it ended with exit code 1
                         | starting
                         | no database
                         kubectl --context fog-1 -n shop logs web-b -c app --previous
                         web in fog-1: Not listed: 12 more pods, 2 of them troubled.
                        """);
    }

    @Test
    void marksThePodsOfALostCluster() {
        reportPods(RUNNING);
        decide(2, CopyState.Stranded);

        assertThat(table()).contains("Running (outdated)");
        assertThat(logs()).contains("# Outdated: fog-1 is lost, so its last report may no longer be true.");
    }

    @Test
    void tellsNoReportFromAnOldAgentAndFromNoPods() {
        assertThat(logs()).last().asString().contains("has not reported");
        report("null");
        assertThat(logs()).last().asString().contains("too old");
        report("{}");
        assertThat(logs()).containsExactly("# web in fog-1 has no pods");
    }

    @Test
    void saysHowToGetLastWordsOnlyIfThereAreNone() {
        reportPods(CRASHING);
        assertThat(PodListing.notes(CopyContents.all(view))).isEmpty();
        reportPods(CRASHING.replace("lastWords", "unknownField"));
        assertThat(PodListing.notes(CopyContents.all(view)))
                .singleElement()
                .asString()
                .contains("FallbackToLogsOnError");
    }

    @ParameterizedTest
    @ValueSource(strings = {"web; echo hello", "$(echo hello)", "--follow", "web\\necho hello", ""})
    void printsNoCommandForANameThatNoPodCanHave(String name) {
        reportPods(RUNNING.replace("web-a", name), CRASHING.replace("\"app\"", "\"" + name + "\""));

        assertThat(logs()).hasSize(3).allMatch(line -> line.startsWith("# ") && !line.contains("\n"));
    }

    @Test
    void boundsAndCleansWhateverAnAgentHasSent() {
        String noisy = CRASHING.replace("no database", "x".repeat(100_000) + "\\u001b[2J\\u202e")
                .replace("CrashLoopBackOff", "a\\u0007\\nb");
        reportPods("null", "{}", String.join(",", Collections.nCopies(20, noisy)));

        assertThat(PodStatus.all(view))
                .hasSize(10)
                .allMatch(pod -> String.join("\n", pod.lastWords()).length() <= 1000);
        assertThat(Json.text(PodStatus.all(view)) + table()).doesNotContain("\u001b", "\\u001B", "\u202e", "\u0007");
        assertThat(logs()).contains("# Not listed: 11 more pods, 11 of them troubled.");
    }

    @Test
    void marksThePodsOfASilentClusterBeforeItCountsAsLost() {
        reportPods(RUNNING);
        Heartbeat heartbeat =
                Json.mapper().convertValue(Map.of("intervalMillis", 1000, "apiServerReachable", true), Heartbeat.class);
        byte[] beat = Json.bytes(Report.of("i", 9, heartbeat));
        put(Topics.reports("fog-1"), beat);
        assertThat(table()).doesNotContain("outdated");

        view.accept(TopicRecord.withoutHeaders(
                Topics.reports("fog-2"), 0, 0, NOW.plusSeconds(20).toEpochMilli(), Report.HEARTBEAT_KEY, beat));

        assertThat(CopyContents.of(view, WEB))
                .singleElement()
                .extracting(CopyContents::knowledge, CopyContents::lastHeard)
                .containsExactly(CopyContents.Knowledge.Outdated, NOW);
    }

    @Test
    void findsAPodByItsNameThatHasNoLogYet() {
        reportPods(RUNNING, "{\"name\": \"web-c\", \"state\": \"Pending\", \"unstarted\": true}");
        assertThat(PodLogsFormatter.linesOfPod(view, any -> true, "pod/web-c", Optional.empty()))
                .containsExactly("# \"web-c\" has no log yet: \"Pending\"");
        assertThat(PodLogsFormatter.linesOfPod(view, any -> true, "pod/shop/shop/fog-1/web-a", Optional.empty()))
                .containsExactly("kubectl --context fog-1 -n shop logs web-a");
        assertThat(PodLogsFormatter.linesOfPod(view, any -> false, "web-a", Optional.empty()))
                .isEmpty();
    }
}
