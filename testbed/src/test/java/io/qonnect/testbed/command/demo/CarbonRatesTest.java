package io.qonnect.testbed.command.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.client.changes.input.ApplicationFileReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import io.qonnect.testbed.simulation.controlplane.StoredState;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CarbonRatesTest {
    private static final Instant DAWN = Instant.parse("2026-05-04T06:00:00Z");
    private static final ApplicationSpec BOOKINFO = ApplicationFileReader.read(Path.of("../examples/bookinfo"))
            .orElseThrow()
            .application()
            .spec();

    /** Returns the profiles of two clusters with the same node at dawn, when the sun begins to rise over the second. */
    private static Map<String, ClusterProfile> profilesAtDawn() {
        Map<String, ClusterProfile> profiles = new HashMap<>();
        ModelledControlPlane plane =
                ModelledControlPlane.withDefaultTimeouts(DAWN, new StoredState(), new ModelledControlPlane.Listener() {
                    @Override
                    public void written(Object record) {
                        if (record instanceof ClusterProfile profile) {
                            profiles.put(profile.cluster(), profile);
                        }
                    }

                    @Override
                    public void event(String reason, String message) {}
                });
        Resources size = new Resources(6000, 8L << 30, 8L << 30, 100);
        for (String cluster : List.of("dark", "sunny")) {
            plane.register(
                    ClusterRegistration.open(cluster, Tier.fog, null, null, Map.of(), Map.of("power.node", "2.4 W")));
            plane.report(
                    cluster,
                    Report.NODE_KEY + "worker",
                    Report.of(
                            "agent",
                            1,
                            NodeReport.builder("worker")
                                    .allocatable(size)
                                    .requested(Resources.ZERO)
                                    .build()));
            plane.report(
                    cluster,
                    Report.HEARTBEAT_KEY,
                    Report.of("agent", 2, Heartbeat.builder(1000).build()));
        }
        SimulatedCarbonCurves.night(Set.of("dark"), Set.of("dark"), DAWN)
                .forEach(reading -> plane.reading(DAWN, Json.bytes(reading)));
        plane.reading(DAWN, Json.bytes(SimulatedCarbonCurves.sunrise("sunny", DAWN)));
        plane.settle();
        return profiles;
    }

    private static Optional<CarbonRates> rates(String reviewsAfter) {
        StepResult step = new StepResult(
                "the sun rises",
                true,
                1,
                0.0,
                Map.of("details", "dark", "reviews", "dark"),
                Map.of("details", "dark", "reviews", reviewsAfter),
                Map.of(),
                null,
                List.of());
        return CarbonRates.of(BOOKINFO, step, profilesAtDawn(), SimulatedCarbonCurves.fullSun(DAWN));
    }

    @Test
    void comparesWhatMovedUnderTheFullSun() {
        CarbonRates rates = rates("sunny").orElseThrow();

        assertThat(rates.components()).containsExactly("reviews");
        assertThat(rates.after() / rates.before()).isCloseTo(20.0 / 400, within(1e-9));
    }

    @Test
    void hasNoRatesWithoutAMoveOrWithoutValues() {
        assertThat(rates("dark")).isEmpty();
        assertThat(rates("unknown")).isEmpty();
    }
}
