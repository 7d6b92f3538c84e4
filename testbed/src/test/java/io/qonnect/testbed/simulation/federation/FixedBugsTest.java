package io.qonnect.testbed.simulation.federation;

import com.fasterxml.jackson.core.type.TypeReference;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.simulation.SimulationOptions;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Repeats the simulation runs that once found a bug. Each bug also has a unit test, because a code change can alter a
 * seed's run so that the run no longer reaches the bug.
 */
@Tag("slow")
class FixedBugsTest {
    static Map<String, SimulationOptions> found() throws IOException {
        try (InputStream runs = FixedBugsTest.class.getResourceAsStream("/simulation/fixed-bugs.json")) {
            return Json.mapper().readValue(runs, new TypeReference<>() {});
        }
    }

    static Set<String> names() throws IOException {
        return found().keySet();
    }

    @ParameterizedTest
    @MethodSource("names")
    void doesNotRepeatFixedBugs(String name) throws IOException {
        SimulationTest.rethrowFailure(Simulation.run(Objects.requireNonNull(found().get(name))));
    }
}
