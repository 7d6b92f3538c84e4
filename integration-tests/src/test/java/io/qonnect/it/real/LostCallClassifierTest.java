package io.qonnect.it.real;

import static io.qonnect.testbed.traffic.RequestFailure.Kind.BAD_STATUS;
import static io.qonnect.testbed.traffic.RequestFailure.Kind.BROKEN_CONNECTION;
import static io.qonnect.testbed.traffic.RequestFailure.Kind.CONNECT_TIMEOUT;
import static io.qonnect.testbed.traffic.RequestFailure.Kind.REFUSED;
import static io.qonnect.testbed.traffic.RequestFailure.Kind.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.real.LostCall.Cause;
import io.qonnect.it.real.LostCall.TrackedConnection;
import io.qonnect.testbed.traffic.RequestFailure;
import io.qonnect.testbed.traffic.RequestResult;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostCallClassifierTest {
    private static final String DEAD = "10.0.0.3";
    private static final String LIVE = "10.0.1.3";
    private static final int LOST_PORT = 40001;
    private static final int OTHER_PORT = 40003;
    private static final TrackedConnection TO_DEAD = new TrackedConnection("SYN_SENT", DEAD);

    private final LostCallClassifier classifier = new LostCallClassifier();

    @BeforeEach
    void loseOneCall() {
        classifier.killed(DEAD, 0);
        assertThat(classify(1, CONNECT_TIMEOUT, LOST_PORT, TO_DEAD, DEAD)).isEqualTo(Cause.DEAD_ENDPOINT);
    }

    @Test
    void tellsALateProxyFromARememberedConnectionByThePort() {
        assertThat(classify(4, CONNECT_TIMEOUT, OTHER_PORT, TO_DEAD, LIVE)).isEqualTo(Cause.LATE_PROXY);
        assertThat(classify(4, CONNECT_TIMEOUT, LOST_PORT, TO_DEAD, LIVE)).isEqualTo(Cause.REMEMBERED_CONNECTION);
    }

    @Test
    void refusalUsesUpARememberedConnection() {
        classifier.forgetKilledPods();

        assertThat(classify(60, REFUSED, OTHER_PORT, null, LIVE)).isEqualTo(Cause.UNKNOWN);
        assertThat(classify(60, REFUSED, LOST_PORT, null, LIVE)).isEqualTo(Cause.REMEMBERED_CONNECTION);
        assertThat(classify(70, REFUSED, LOST_PORT, null, LIVE)).isEqualTo(Cause.UNKNOWN);
    }

    @Test
    void lostCallExplainsNothingAfterTwoMinutes() {
        assertThat(classify(130, REFUSED, LOST_PORT, null, LIVE)).isEqualTo(Cause.UNKNOWN);
    }

    @Test
    void entryThatExpiresDuringACallExplainsItsTimeout() {
        assertThat(classify(120, CONNECT_TIMEOUT, LOST_PORT, null, LIVE)).isEqualTo(Cause.REMEMBERED_CONNECTION);
    }

    @Test
    void entryThatExpiresDuringACallExplainsAnUnreachableHost() {
        assertThat(classify(120, UNREACHABLE, LOST_PORT, null, LIVE)).isEqualTo(Cause.REMEMBERED_CONNECTION);
    }

    @Test
    void entryExpiresTwoMinutesAfterItsFirstCall() {
        assertThat(classify(60, CONNECT_TIMEOUT, LOST_PORT, TO_DEAD, LIVE)).isEqualTo(Cause.REMEMBERED_CONNECTION);
        assertThat(classify(120, CONNECT_TIMEOUT, LOST_PORT, null, LIVE)).isEqualTo(Cause.REMEMBERED_CONNECTION);
    }

    @ParameterizedTest
    @CsvSource({
        "60, CONNECT_TIMEOUT, 40001",
        "122, CONNECT_TIMEOUT, 40001",
        "120, CONNECT_TIMEOUT, 40003",
        "120, BAD_STATUS, 40001"
    })
    void missingEntryExplainsNoOtherCall(int second, RequestFailure.Kind kind, int port) {
        assertThat(classify(second, kind, port, null, LIVE)).isEqualTo(Cause.UNKNOWN);
    }

    @Test
    void timeoutAtAWorkingPodHasNoKnownCause() {
        assertThat(classify(4, CONNECT_TIMEOUT, LOST_PORT, new TrackedConnection("SYN_SENT", LIVE), LIVE))
                .isEqualTo(Cause.UNKNOWN);
    }

    @Test
    void serverClosesTheConnectionOfAClientThatStallsForTenSeconds() {
        assertThat(classifyStalled(BROKEN_CONNECTION, 18, 18)).isEqualTo(Cause.STALLED_CLIENT);
        assertThat(classifyStalled(BROKEN_CONNECTION, 10, 11)).isEqualTo(Cause.STALLED_CLIENT);
    }

    @Test
    void stallExplainsNoOtherAnswerOfAServer() {
        assertThat(classifyStalled(BROKEN_CONNECTION, 9, 9)).isEqualTo(Cause.UNKNOWN);
        assertThat(classifyStalled(REFUSED, 18, 18)).isEqualTo(Cause.UNKNOWN);
        assertThat(classifyStalled(BAD_STATUS, 18, 18)).isEqualTo(Cause.UNKNOWN);
    }

    private Cause classifyStalled(RequestFailure.Kind kind, int stalledSeconds, int totalSeconds) {
        RequestResult request = new RequestResult(
                TimeUnit.SECONDS.toNanos(4),
                TimeUnit.SECONDS.toNanos(totalSeconds),
                new RequestFailure(kind, "10.0.2.1:30080", OTHER_PORT, ""),
                Duration.ofSeconds(stalledSeconds));
        return classifier.classify(request, new TrackedConnection("CLOSE", LIVE), Set.of(LIVE), Set.of(LIVE));
    }

    private Cause classify(
            int second, RequestFailure.Kind kind, int port, @Nullable TrackedConnection connection, String endpoint) {
        RequestResult request = new RequestResult(
                TimeUnit.SECONDS.toNanos(second),
                TimeUnit.SECONDS.toNanos(2),
                new RequestFailure(kind, "10.0.2.1:30080", port, ""),
                Duration.ZERO);
        return classifier.classify(request, connection, Set.of(endpoint), Set.of(endpoint));
    }
}
