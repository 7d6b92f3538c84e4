package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the command line as a user of kubectl does, and moves a component by hand. */
@OnFleet
@Tag("slow")
class HabitsIT {
    private final Fleet fleet = Fleet.shared();

    @TempDir
    Path folder;

    /** Runs a command, checks its exit code, and returns its standard output, or for a failure its standard error. */
    private String run(int code, String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] args = (line + " --bootstrap-servers " + fleet.federation().bootstrapServers()).split(" ");
        assertThat(Main.run(new PrintWriter(out), new PrintWriter(err), args))
                .as(line + "\n" + out + err)
                .isEqualTo(code);
        return code == ExitCode.OK ? out.toString() : err.toString();
    }

    private String run(String line) {
        return run(ExitCode.OK, line);
    }

    private void publish(String name, String namespace, Map<String, String> labels) throws IOException {
        ObjectNode document = Json.tryRead(
                        App.named(name).component("web", "cloud").json().getBytes(StandardCharsets.UTF_8),
                        ObjectNode.class)
                .orElseThrow();
        labels.forEach(document.withObject("/metadata/labels")::put);
        run("apply -f " + Files.write(folder.resolve(name + ".json"), Json.bytes(document)) + " -n " + namespace
                + " --wait");
    }

    @Test
    void findsSelectsAndSortsWithLabelsThatSurviveChanges() throws IOException {
        publish("till", "habits", Map.of());
        JsonNode pods = fleet.deployment("cloud-energy", "habits", "web").path("spec");
        publish("till", "habits", Map.of("team", "tills"));
        assertThat(fleet.deployment("cloud-energy", "habits", "web").path("spec"))
                .as("labels roll nothing out")
                .isEqualTo(pods);

        assertThat(run("describe app till")).contains("team=tills");
        assertThat(run("explain till -n habits")).contains("cloud-energy");
        assertThat(run("rollout status app/till")).endsWith("habits/till is rolled out.\n");
        assertThat(run("get events -n habits --sort-by=.lastTimestamp -o jsonpath={.items[0].application}"))
                .isEqualTo("habits/till");
        assertThat(run("get components till/web -o jsonpath={.cluster}")).isEqualTo("cloud-energy");
        assertThat(run("top apps -l team=tills --no-headers"))
                .containsIgnoringWhitespaces("habits/till 1 50m 64Mi cloud-energy");
        assertThat(run("top clusters --sort-by cpu")).contains("CPU%");
        assertThat(Stream.of(run("get clusters --sort-by price -o jsonpath={.items[*].facts.cost\\.node.value}")
                                .split(" "))
                        .map(Double::valueOf)
                        .toList())
                .hasSizeGreaterThan(1)
                .isSorted();
        assertThat(run("get pods till -n habits --sort-by age")).contains("web");
        assertThat(run("logs till")).contains("web in cloud-energy");
        assertThat(run("get apps -l team!=tills -o name")).doesNotContain("till");
        assertThat(run(ExitCode.NOT_ACCEPTED, "set qos till cost=1"))
                .contains("Name it with its namespace: habits/till.");

        run("set qos till -n habits energy=2 carbon=1 --wait");
        run("rollout undo app/till -n habits --wait");
        assertThat(run("rollout history till")).contains("changed labels");
        assertThat(run("get apps -l team=tills -o custom-columns=NAME:.metadata.name,TEAM:.metadata.labels.team"))
                .isEqualTo("NAME   TEAM\ntill   tills\n");
        assertThat(run("backup")).containsIgnoringWhitespaces("tills");
        run("report till");
        run("whatif --lost cloud-energy -l team=tills");
        run("delete app habits/till --wait");
    }

    @Test
    void aComponentMovedByHandFailsOverReturnsAndIsHandedBack() throws IOException {
        publish("handed", "handed", Map.of());
        String written = run("get app handed -o jsonpath={.metadata}{.spec}");
        assertThat(run("move handed/web cloud-cost --dry-run"))
                .containsIgnoringWhitespaces("web cloud-energy cloud-cost");

        assertThat(run("move handed web cloud-cost --wait")).contains("web serves on cloud-cost");
        run("set qos handed energy=3 --wait");
        fleet.awaitPlaced("handed", Map.of("web", "cloud-cost"));
        assertThat(List.of(run("describe app handed"), run("explain handed")))
                .allSatisfy(text -> assertThat(text)
                        .contains("moved to cloud-cost by hand")
                        .contains("move handed/web --hand-back"));
        assertThat(run("get components handed -o wide")).contains("by hand");

        fleet.kill("cloud-cost");
        try {
            fleet.awaitPlaced("handed", Map.of("web", "cloud-energy"));
            assertThat(run(ExitCode.NOT_ACCEPTED, "move handed/web cloud-cost"))
                    .contains("web cannot move to cloud-cost");
        } finally {
            fleet.restart("cloud-cost");
        }
        fleet.awaitPlaced("handed", Map.of("web", "cloud-cost"));

        assertThat(run("move handed --hand-back --wait")).contains("web serves on cloud-energy");
        assertThat(run("get app handed -o jsonpath={.metadata}{.spec}")).isEqualTo(written);
        assertThat(run("history handed")).contains("moved web");
        run("delete app handed --wait");
    }
}
