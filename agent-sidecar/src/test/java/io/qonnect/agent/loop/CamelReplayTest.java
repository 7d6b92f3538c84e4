package io.qonnect.agent.loop;

import static io.qonnect.kb.report.CopyCondition.Available;
import static io.qonnect.kb.report.CopyCondition.Failed;
import static io.qonnect.kb.report.CopyCondition.Progressing;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.BuiltImage;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the agent by replaying recordings of the real Camel K and KEDA operators. */
class CamelReplayTest {
    private static final String SLEEPS = "traits: {container: {image: 'example.com/camel:1'}, keda: {enabled: true}}";
    private static final String RELAY = "replicas: 2, flows: [{from: {uri: 'kafka:in'}}]";
    private static final String BUILD_LOG = "for the build's output, read the log of Camel K's operator or builder pod";

    private static BuiltImage imageOfRelay() {
        return new CamelReplay("build", "Integration", "relay")
                .run(RELAY)
                .until(90)
                .images()
                .get(0);
    }

    @Test
    void waitsForABuildWithoutAWarningAndOffersItsImage() {
        CamelReplay cluster = new CamelReplay("build", "Integration", "relay").run(RELAY);

        assertThat(cluster.until(30).deadlinePaused()).isTrue();
        assertThat(cluster.until(77).condition()).isEqualTo(Progressing);
        ComponentReport last = cluster.until(78);

        assertThat(cluster.conditions()).containsExactly(Progressing, Available);
        assertThat(cluster.faults()).isEmpty();
        assertThat(last.readyReplicas()).isEqualTo(2);
        assertThat(last.images()).singleElement().satisfies(image -> {
            assertThat(image.image()).startsWith("registry.example/kits/camel-k-kit-");
            assertThat(image.settings())
                    .containsEntry("camel.runtime-provider", "plain-quarkus")
                    .containsEntry(
                            "jvm.classpath",
                            "dependencies/*:dependencies/app/*:dependencies/lib/boot/*:dependencies/lib/main/*");
        });
    }

    @Test
    void judgesAPipeByItsIntegration() {
        CamelReplay cluster = new CamelReplay("pipe", "Pipe", "audit").run("");

        assertThat(cluster.until(30).message()).contains("Building Kit");
        assertThat(cluster.until(100).images())
                .extracting(BuiltImage::object)
                .containsExactly("Pipe.camel.apache.org/audit");
        assertThat(cluster.conditions()).containsExactly(Progressing, Available);
        assertThat(cluster.faults()).isEmpty();
    }

    @Test
    void runsTheImageOfAnotherClusterWithTheTraitHealth() {
        BuiltImage image = imageOfRelay();

        JsonNode traits = new CamelReplay("build", "Integration", "relay")
                .run(RELAY.replace("replicas: 2", "replicas: 3"), image)
                .applied()
                .at("/spec/traits");

        assertThat(traits.at("/container/image").asText()).isEqualTo(image.image());
        assertThat(traits.at("/camel/runtimeVersion").asText()).isEqualTo("3.31.3");
        assertThat(traits.at("/health/enabled").asBoolean()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "kafka:other, registry.example, amd64",
        "kafka:in, other.example, amd64",
        "kafka:in, registry.example, arm64"
    })
    void buildsForAnotherRouteRegistryOrArchitecture(String uri, String registry, String architecture) {
        BuiltImage built = imageOfRelay();
        BuiltImage image = new BuiltImage(
                built.object(),
                built.source(),
                built.image().replace("registry.example", registry),
                built.architecture(),
                built.settings());
        CamelReplay cluster = new CamelReplay("build", "Integration", "relay");
        cluster.api.architecture = architecture;

        cluster.run(RELAY.replace("kafka:in", uri), image);

        assertThat(cluster.applied().at("/spec/traits").has("container")).isFalse();
    }

    @Test
    void buildsAnImageThatCannotBePulled() {
        BuiltImage built = new CamelReplay("pipe", "Pipe", "audit")
                .run("")
                .until(100)
                .images()
                .get(0);
        String lost = Pattern.compile("registry.example/kits/[-a-z0-9]+@sha256:[0-9a-f]+")
                .matcher(CamelReplay.resource("failed-pull.jsonl"))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        CamelReplay cluster = new CamelReplay("failed-pull", "Pipe", "audit")
                .run("", new BuiltImage(built.object(), built.source(), lost, built.architecture(), built.settings()));
        cluster.until(3);
        assertThat(cluster.applied().toString()).contains(lost);

        cluster.until(20);

        assertThat(cluster.applied().toString()).doesNotContain(lost);
        assertThat(cluster.faults()).isNotEmpty().isSubsetOf(HealthIssue.FAILED_PULL);
    }

    @Test
    void staysAvailableWhileKedaPutsItToSleepAndWakesIt() {
        CamelReplay cluster = new CamelReplay("sleeper", "Integration", "idle").run(SLEEPS);

        assertThat(cluster.until(25).idle()).isFalse();
        assertThat(cluster.until(60).idle()).isTrue();
        assertThat(cluster.until(100).idle()).isFalse();
        assertThat(cluster.until(130).idle()).isTrue();
        assertThat(cluster.conditions()).containsExactly(Progressing, Available);
        assertThat(cluster.faults()).isEmpty();
    }

    @Test
    void isGoneOnlyWithItsLastPod() {
        CamelReplay cluster = new CamelReplay("sleeper", "Integration", "idle").run(SLEEPS);
        cluster.until(29.5);

        cluster.loop.onCommand(Command.builder(cluster.key, new Stamp(1, 2), 1, Command.Action.Stop)
                .build());

        assertThat(cluster.until(33).condition()).isEqualTo(Progressing);
        assertThat(cluster.until(34).condition()).isEqualTo(CopyCondition.Gone);
    }

    @Test
    void wakesBrokenCodeAndNamesTheStep() {
        CamelReplay cluster = new CamelReplay("misspelt", "Integration", "wrong").run(SLEEPS);
        cluster.api.log = CamelReplay.resource("misspelt.txt");

        cluster.until(5);
        assertThat(cluster.api.writes()).contains("patch ScaledObject wrong/wrong");
        ComponentReport last = cluster.until(30);

        assertThat(cluster.conditions()).containsExactly(Progressing, Failed);
        assertThat(last.reason()).isEqualTo(ComponentReport.INVALID_SOURCE);
        assertThat(last.message())
                .isEqualTo("Integration wrong/wrong: Camel says: Unknown node id: setBodi in"
                        + " file:/etc/camel/sources/camel-k-embedded-flow.yaml, line 3, column 7: - setBodi:");
    }

    /** Camel K keeps the phase Error while the pod restarts, so that phase alone must not make the component Failed. */
    @Test
    void leavesACrashOfAnotherCauseToTheKubeletAtFirst() {
        CamelReplay cluster = new CamelReplay("misspelt", "Integration", "wrong").run(SLEEPS);
        cluster.api.log =
                "Caused by: java.net.ConnectException: Connection refused\n\tat java.base/sun.nio.ch.Net.connect";

        assertThat(cluster.until(30).message()).endsWith("Camel says: java.net.ConnectException: Connection refused");
        assertThat(cluster.conditions()).containsExactly(Progressing);
    }

    @Test
    void saysWhereToFindTheJarThatABuildMisses() {
        ComponentReport last =
                new CamelReplay("missing-jar", "Integration", "nojar").run("").until(1);

        assertThat(last.condition()).isEqualTo(Failed);
        assertThat(last.message()).contains("Could not resolve dependencies").endsWith(BUILD_LOG);
    }

    @Test
    void keepsTheRemedyWhenTheFailedKitIsDeleted() throws ApiFailure {
        CamelReplay cluster = new CamelReplay("missing-jar", "Integration", "nojar").run("");
        cluster.until(1);
        cluster.api.deletedByOthers(ObjectRef.of(
                cluster.api.list(CamelReplay.CAMEL, "IntegrationKit", "", "").getFirst()));

        assertThat(cluster.until(60).message())
                .contains("is in state \"Error\"")
                .endsWith(BUILD_LOG);
    }

    @Test
    void noticesAFailedKitOfWhichTheIntegrationSaysNothing() throws ApiFailure {
        CamelReplay cluster = new CamelReplay("build", "Integration", "relay").run(RELAY);
        cluster.until(10);
        ObjectNode kit = (ObjectNode)
                cluster.api.list(CamelReplay.CAMEL, "IntegrationKit", "", "").get(0);
        kit.withObject("/status").put("phase", "Error").putObject("failure").put("reason", "no catalog");
        cluster.api.make(kit);

        ComponentReport last = cluster.until(20);

        assertThat(last.condition()).isEqualTo(Failed);
        assertThat(last.message()).contains("failed: no catalog").endsWith(BUILD_LOG);
    }
}
