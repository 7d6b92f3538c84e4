package io.qonnect.agent.kubernetes.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.kubernetes.ClusterFixture;
import io.qonnect.agent.kubernetes.FakeApiServer;
import io.qonnect.agent.loop.AgentTaskExecutor;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KubeEventReaderTest {
    private static final String EVENTS = "/api/v1/namespaces/shop/events";

    private final FakeApiServer server = new FakeApiServer();
    private final ClusterFixture cluster = new ClusterFixture();
    private final List<ObjectOwner> changed = new ArrayList<>();
    private final BlockingQueue<Runnable> told = new LinkedBlockingQueue<>();
    private final BlockingQueue<Runnable> later = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        server.close();
    }

    /** Runs this number of the reader's scheduled checks, and waits until each check has finished its reads. */
    private void looks(int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            later.take().run();
            while (later.isEmpty()) {
                Runnable task = told.poll(20, TimeUnit.SECONDS);
                assertThat(task).as("news of the reader").isNotNull();
                task.run();
            }
        }
    }

    private void start() {
        AgentTaskExecutor threads = new AgentTaskExecutor() {
            @Override
            public void runInLoop(Runnable task) {
                told.add(task);
            }

            @Override
            public void later(long millis, Runnable task) {
                later.add(task);
            }

            @Override
            public void work(AppKey application, Runnable task) {
                throw new UnsupportedOperationException();
            }

            @Override
            public boolean isInLoop() {
                throw new UnsupportedOperationException();
            }

            @Override
            public <T> T read(Supplier<T> question) {
                throw new UnsupportedOperationException();
            }
        };
        new KubeEventReader(server.http(), threads, cluster.observed, changed::add).start();
    }

    private void unready() {
        cluster.deployment(0)
                .pod("containers: [{name: web}]", "containerStatuses: [{name: web, state: {running: {}}}]")
                .at(60);
    }

    @Test
    void reportsTheEventOfAnUnreadyPod() throws InterruptedException {
        server.at(EVENTS, """
                {'items':[
                  {'metadata':{'resourceVersion':'20'},'type':'Warning','reason':'Unhealthy','message':'Readiness probe failed: 503'},
                  {'metadata':{'resourceVersion':'9'},'type':'Warning','reason':'Unhealthy','message':'Startup probe failed: 500'},
                  {'metadata':{'resourceVersion':'30'},'type':'Warning','reason':'DNSConfigForming','message':'many name servers'}]}""");
        unready();
        start();
        looks(1);
        assertThat(server.asked).as("asked at the first look").isEmpty();

        looks(1);
        assertThat(cluster.verdict().issue())
                .isEqualTo(HealthIssue.temporary("Unhealthy", "pod x-1-a: Readiness probe failed: 503"));
        assertThat(changed).containsExactly(new ObjectOwner("shop", "shop", "web"));

        looks(30);
        assertThat(server.asked).as("asked in a minute").hasSizeBetween(2, 8);
    }

    @Test
    void readsRarelyAfterARefusal() throws InterruptedException {
        unready();
        start();
        looks(100);

        assertThat(server.asked).hasSize(1);
        assertThat(changed).isEmpty();
    }
}
