package io.qonnect.testbed.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.bench.observe.ObservedObject;
import io.qonnect.testbed.bench.observe.WatchedObjectKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeploymentCreationTrackerTest {
    private final StageTimestamps times = new StageTimestamps();
    private final DeploymentCreationTracker arrivals = new DeploymentCreationTracker(times);

    @Test
    void recordsLastDeploymentOfApplication() {
        times.recordStage("ns/app", PipelineStage.intended, 5);
        arrivals.expect("ns/app", List.of("ns/a", "ns/b"));
        see(10, "a");
        see(20, "a");
        assertThat(times.has("ns/app", PipelineStage.created)).isFalse();
        assertThat(arrivals.outstanding()).isEqualTo(1);
        see(30, "b");
        see(40, "b");
        assertThat(times.between(List.of("ns/app"), PipelineStage.intended, PipelineStage.created))
                .containsExactly(25L);
        assertThat(arrivals.outstanding()).isZero();
    }

    @Test
    void ignoresDeletedApplications() {
        arrivals.expect("ns/app", List.of("ns/a"));
        arrivals.forget("ns/app");
        see(10, "a");
        assertThat(arrivals.outstanding()).isZero();
        assertThat(times.has("ns/app", PipelineStage.created)).isFalse();
    }

    private void see(long at, String name) {
        arrivals.accept(new ObservedObject(at, "a", WatchedObjectKind.Deployment, "ns", name, true, false));
    }
}
