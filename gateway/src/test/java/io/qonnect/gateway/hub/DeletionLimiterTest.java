package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.hub.DeletionLimiter.Verdict;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeletionLimiterTest {
    private static final Instant START = Instant.parse("2026-03-02T09:00:00Z");

    private final DeletionLimiter limiter = new DeletionLimiter();

    private static HubResource deleted(int number, int second, ResourceStatus status) {
        return new HubResource(
                "shop",
                "app-" + number,
                "uid",
                "1",
                1,
                START.plusSeconds(second),
                List.of(HubResource.FINALIZER),
                Map.of(),
                Map.of(),
                false,
                false,
                null,
                null,
                "{}",
                status);
    }

    private Verdict alone(int number, int second) {
        HubResource resource = deleted(number, second, ResourceStatus.NONE);
        return limiter.verdict(resource, List.of(resource), any -> Optional.empty(), START.plusSeconds(second + 3L));
    }

    @Test
    void holdsAllOfManyIncludingTheFirst() {
        List<HubResource> six = IntStream.range(0, 6)
                .mapToObj(number -> deleted(number, 0, ResourceStatus.NONE))
                .toList();

        assertThat(limiter.verdict(six.get(0), six.subList(0, 1), any -> Optional.empty(), START))
                .isEqualTo(Verdict.Wait);
        assertThat(limiter.verdict(six.get(0), six, any -> Optional.empty(), START.plusSeconds(3)))
                .isEqualTo(Verdict.Hold);
    }

    @Test
    void letsFiveThroughInAMinute() {
        assertThat(IntStream.range(0, 6).mapToObj(number -> alone(number, 5 * number)))
                .containsExactly(Verdict.Pass, Verdict.Pass, Verdict.Pass, Verdict.Pass, Verdict.Pass, Verdict.Hold);
        assertThat(alone(7, 120)).isEqualTo(Verdict.Pass);
    }

    @Test
    void keepsHoldingUnderTheNextLeaderAndResumesOnlyWhatTheOperatorHasSeen() {
        ResourceStatus status = new ResourceStatus(
                1,
                null,
                null,
                ResourceHealth.stalled(DeletionLimiter.HELD, "").conditions(1, ResourceStatus.NONE, START),
                List.of(),
                null,
                null,
                List.of(),
                null,
                null,
                null,
                null);
        HubResource held = deleted(1, 60, status);
        Instant later = START.plusSeconds(3_600);

        assertThat(limiter.verdict(held, List.of(held), any -> Optional.empty(), later))
                .isEqualTo(Verdict.Hold);
        assertThat(limiter.verdict(held, List.of(held), any -> Optional.of(START), later))
                .isEqualTo(Verdict.Hold);
        assertThat(limiter.verdict(held, List.of(held), any -> Optional.of(later), later))
                .isEqualTo(Verdict.Pass);
    }

    @Test
    void heldDeletionsOfAnotherNamespaceHoldNoLaterOne() {
        HubResource own = new HubResource(
                "bank",
                "web",
                "uid",
                "1",
                1,
                START.plusSeconds(600),
                List.of(HubResource.FINALIZER),
                Map.of(),
                Map.of(),
                false,
                false,
                null,
                null,
                "{}",
                ResourceStatus.NONE);
        List<HubResource> all = Stream.concat(
                        IntStream.range(0, 6).mapToObj(number -> deleted(number, 0, ResourceStatus.NONE)),
                        Stream.of(own))
                .toList();
        assertThat(limiter.verdict(own, all, any -> Optional.empty(), START.plusSeconds(603)))
                .isEqualTo(Verdict.Pass);
    }
}
