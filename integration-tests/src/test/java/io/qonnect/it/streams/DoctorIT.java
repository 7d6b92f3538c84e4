package io.qonnect.it.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.cli.Main;
import io.qonnect.testbed.process.ChildProcess;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Checks what {@code doctor} reports about Streams with a real Kafka. */
@Tag("slow")
class DoctorIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void reportsMissingStreamsInstance() {
        try (Streams streams = new Streams(folder)) {
            assertThat(doctor(streams)).contains("No instance of Streams takes in changes");
            ChildProcess instance = streams.start("streams-1");
            streams.joinAll();
            streams.publish("one", 1);
            await("all is worked off")
                    .atMost(PATIENCE)
                    .until(() -> doctor(streams).contains("1 application, each scored at its newest version."));

            instance.close();
            streams.publish("two", 1);
            await("its membership runs out")
                    .atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(doctor(streams))
                            .contains("No instance of Streams takes in changes")
                            .contains("Neither accepted nor refused: 1 change.")
                            .contains("No instance of Streams follows the reports of clusters")
                            .doesNotContain("each scored at its newest version"));
        }
    }

    private static String doctor(Streams streams) {
        StringWriter out = new StringWriter();
        Main.run(
                new PrintWriter(out),
                new PrintWriter(new StringWriter()),
                "doctor",
                "--bootstrap-servers",
                streams.broker.bootstrapServers());
        return out.toString();
    }
}
