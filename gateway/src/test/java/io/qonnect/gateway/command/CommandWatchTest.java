package io.qonnect.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.served.CommandRequest;
import io.qonnect.gateway.access.NamespaceSet;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.topic.Topics;
import java.io.StringWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands that go on for a while. */
@Timeout(120)
class CommandWatchTest {
    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final CommandUsers users = new CommandUsers(gateway);
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private volatile @Nullable Rights rights = CommandUsers.TEAM;

    private Future<Integer> start(String line, Writer output) {
        return threads.submit(() -> users.runner.run(
                new CommandRequest(List.of(line.split(" ")), CommandUsers.PIPE, null),
                new User("ada", CommandUsers.TEAM, null, null),
                any -> Optional.ofNullable(rights).orElseThrow(() -> new ApiError(401, "Log in.")),
                output,
                err));
    }

    private static void awaitText(StringWriter in, String text) {
        await().atMost(Duration.ofMinutes(1)).until(() -> in.toString().contains(text));
    }

    private void event(String application, String message) {
        gateway.add(
                Topics.EVENTS,
                application,
                Event.of(
                        gateway.now(),
                        Event.Severity.Normal,
                        EventReasons.SPEC_ACCEPTED,
                        "lead",
                        application,
                        null,
                        null,
                        message));
    }

    @Test
    void showsNewApplicationsOfTheUserUntilItIsCancelled() throws Exception {
        Future<Integer> watch = start("get apps -w", out);
        awaitText(out, "hello");
        gateway.accept(Documents.withSecret("foreign", "first", "x"));
        gateway.accept(Documents.withSecret("hello", "second", "x"));
        awaitText(out, "second");
        assertThat(out.toString()).doesNotContain("first");
        threads.shutdownNow();
        assertThat(watch.get()).isIn(ExitCode.OK, ExitCode.UNKNOWN);
    }

    @Test
    void showsEachEventOnceWhileTheGatewayDropsOldOnes() {
        event("hello/hello", "the first");
        var _ = start("events -w", out);
        awaitText(out, "the first");
        for (int i = 0; i < 10_000; i++) {
            event("foreign/foreign", "noise");
        }
        event("hello/hello", "the second");
        gateway.refresh();
        awaitText(out, "the second");
        event("hello/hello", "the third");
        gateway.refresh();
        awaitText(out, "the third");
        assertThat(out.toString())
                .containsOnlyOnce("the first")
                .containsOnlyOnce("the second")
                .doesNotContain("noise");
    }

    @Test
    void stopsShowingANamespaceWhoseRightIsTakenAway() {
        var _ = start("get apps -w", out);
        awaitText(out, "hello");
        rights = new Rights(NamespaceSet.NONE, NamespaceSet.NONE, true);
        gateway.pass(CommandUser.RIGHTS_KEPT);
        awaitText(err, "hello/hello is gone");
    }

    @Test
    void endsWhenTheLoginNoLongerKnowsTheUser() throws Exception {
        Future<Integer> watch = start("get apps -w", out);
        awaitText(out, "hello");
        rights = null;
        gateway.pass(CommandUser.RIGHTS_KEPT);
        assertThat(watch.get()).isEqualTo(ExitCode.UNKNOWN);
        assertThat(err.toString()).contains("Log in.");
    }

    @Test
    void learnsOfTheLeadsConfirmationWithoutTheRightToViewAll() throws Exception {
        Future<CommandUsers.Result> revoking =
                threads.submit(() -> users.run(CommandUsers.TEAM_OPERATOR, "revoke fog-energy"));
        await().atMost(Duration.ofMinutes(1)).until(() -> !users.written.isEmpty());
        gateway.add(
                Topics.EVENTS,
                "fog-energy",
                Event.of(
                        gateway.now(),
                        Event.Severity.Warning,
                        EventReasons.CLUSTER_REVOKED,
                        "lead",
                        null,
                        null,
                        "fog-energy",
                        "It is revoked."));
        assertThat(revoking.get().is(ExitCode.OK).out()).contains("only the namespaces that you may view");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get apps", "whatif --lost fog-energy"})
    void holdsUpNobodyWhileItsClientDoesNotRead(String line) throws Exception {
        CountDownLatch writing = new CountDownLatch(1);
        CompletableFuture<Boolean> reads = new CompletableFuture<>();
        Future<Integer> slow = start(line, new Writer() {
            @Override
            public void write(char[] text, int from, int length) {
                writing.countDown();
                reads.join();
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        });
        writing.await();
        gateway.accept(Documents.withSecret("hello", "meanwhile", "x"));
        users.run(CommandUsers.TEAM, "whatif --lost fog-cost").is(ExitCode.OK);
        reads.complete(true);
        assertThat(slow.get()).isEqualTo(ExitCode.OK);
    }
}
