package io.qonnect.it.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.topic.TopicFinding;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.ManagedProcess;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.federation.ProcessSupervisor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsTools
@Tag("slow")
class FederationIT {
    @TempDir
    private static Path folder;

    private static Federation federation;

    @BeforeAll
    static void start() {
        FederationOptions options =
                FederationOptions.paper(folder).withMembers(2).withLeads(1);
        federation = Federation.start(options.withStreams(1), Distribution.find(), line -> System.out.println(line));
    }

    @AfterAll
    static void leavesNoProcessBehind() {
        if (federation == null) {
            return;
        }
        List<Long> pids =
                federation.parts().values().stream().map(ManagedProcess::pid).toList();
        federation.close();
        assertThat(pids)
                .hasSize(3 + 2 * 4 + 1 + 1 + 2)
                .allMatch(pid ->
                        ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isEmpty());
    }

    @Test
    void startsAllProcessesAndTopics() {
        assertThat(federation.parts().values()).allMatch(ManagedProcess::alive);
        assertThat(federation.productNames())
                .containsExactly("agent-cloud-energy", "agent-fog-energy", "lead-1", "streams-1");
        try (var admin = federation.broker().admin()) {
            var topics = new TopicAdmin(admin, Duration.ofSeconds(20));
            assertThat(topics.check(Topics.shared())).noneMatch(FederationIT::isProblem);
            assertThat(topics.check(Topics.ofCluster("fog-energy"))).noneMatch(FederationIT::isProblem);
            assertThat(topics.shortestSession())
                    .as("what the testbed's broker is told")
                    .isEqualTo(Duration.ofMillis(500));
        }
    }

    private static boolean isProblem(TopicFinding finding) {
        return finding.severity() == TopicFinding.Severity.Problem;
    }

    @Test
    void losesAClusterWithItsAgentAndGetsItBack() {
        federation.killCluster("fog-energy");
        assertThat(federation.agent("fog-energy").alive()).isFalse();
        assertThat(federation.member("fog-energy").alive()).isFalse();
        assertThat(federation.member("cloud-energy").alive()).isTrue();

        federation.restartCluster("fog-energy");
        assertThat(federation.agent("fog-energy").alive()).isTrue();
        assertThat(federation.member("fog-energy").view().isReady()).isTrue();
    }

    @Test
    void restartsDeadProcessesUntilStopped() throws InterruptedException {
        List<String> said = Collections.synchronizedList(new ArrayList<>());
        CountDownLatch stop = new CountDownLatch(1);
        CountDownLatch restarts = new CountDownLatch(2);
        ProcessSupervisor keeper = new ProcessSupervisor(federation.parts(), said::add, restarts::countDown);
        Thread thread = new Thread(() -> keep(keeper, stop), "keeper");
        thread.start();
        try {
            long lead = federation.lead(1).pid();
            federation.lead(1).kill();
            federation.broker().kill();
            await().atMost(Duration.ofSeconds(60)).until(() -> restarts.getCount() == 0);
            assertThat(said).contains("lead-1 died", "broker died");
            assertThat(federation.broker().alive()).isTrue();
            assertThat(federation.lead(1).alive()).isTrue();
            assertThat(federation.lead(1).pid()).isNotEqualTo(lead);
        } finally {
            stop.countDown();
            thread.join(Duration.ofSeconds(60).toMillis());
        }
        assertThat(thread.isAlive()).isFalse();
    }

    private static void keep(ProcessSupervisor keeper, CountDownLatch stop) {
        try {
            keeper.keepUntil(stop);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
