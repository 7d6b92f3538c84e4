package io.qonnect.testbed.bench.sites;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SiteScalingBenchmarkTest {
    @Test
    void placesAFewSitesAndDecidesNothingForOfflineOnes() {
        check(10);
    }

    @Test
    @Tag("slow")
    void placesFiveHundredSitesWithLessThanThirtyMegabytes() {
        assertThat(check(500).firstPlacement().totalBytes()).isLessThan(30_000_000);
    }

    private static SiteScalingBenchmark.Result check(int sites) {
        SiteScalingBenchmark.Result result = new SiteScalingBenchmark(sites, line -> {}).run();

        assertThat(result.firstPlacement().seconds()).isGreaterThan(60);
        assertThat(result.offline().decisions()).isZero();
        assertThat(result.offline().startedAfterReturn())
                .containsExactly(result.offline().versions().get(1));
        return result;
    }
}
