package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.gateway.Gateway;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.UserMachine;
import io.qonnect.gateway.fixture.UserMachine.Result;
import io.qonnect.it.operations.Operator;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs one suite of commands with a Kafka user and through a gateway, and compares what the two ways print. */
@NeedsTools
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaOrGatewayIT {
    private static final String TOKEN = UUID.randomUUID().toString();

    @TempDir
    static Path folder;

    private static Federation federation;
    private static Gateway gateway;
    private static UserMachine machine;

    enum Way {
        kafka,
        gateway
    }

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        federation = Federation.start(
                FederationOptions.paper(folder.resolve("federation"))
                        .withClusterKind(ClusterKind.sim)
                        .withMembers(4)
                        .withLeads(1)
                        .withStreams(1)
                        .withSealing(true),
                Distribution.find(),
                line -> {});
        gateway = Gateway.start(Map.of(
                "QONNECT_BOOTSTRAP_SERVERS",
                federation.bootstrapServers(),
                "QONNECT_GATEWAY_ADDRESS",
                "127.0.0.1:0",
                "QONNECT_GATEWAY_LOGIN",
                "token",
                "QONNECT_GATEWAY_TOKEN_FILE",
                Files.writeString(folder.resolve("token"), TOKEN).toString()));
        gateway.awaitReady();
        new Operator(federation.bootstrapServers())
                .awaitClusters(federation.clusters().size());
        machine = new UserMachine(folder);
        machine.environment.putAll(
                Map.of("QONNECT_GATEWAY", "http://127.0.0.1:" + gateway.port(), "QONNECT_TOKEN", TOKEN));
    }

    @AfterAll
    static void stop() {
        gateway.close();
        federation.close();
    }

    private Result run(Way way, String line) {
        if (way == Way.gateway) {
            // a command that reads files takes the gateway from the environment of its process
            return line.matches("(publish|diff) .*") ? machine.run(line.split(" ")) : machine.forward(line.split(" "));
        }
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Main.run(new PrintWriter(out), new PrintWriter(err), (line + kafkaOption()).split(" "));
        return new Result(code, out.toString(), err.toString());
    }

    private String kafkaOption() {
        return " --bootstrap-servers " + federation.bootstrapServers();
    }

    private static String file(App app) throws IOException {
        return Files.writeString(Files.createTempFile(folder, app.name(), ".json"), app.json())
                .toString();
    }

    private void awaitServing(Way way, String name, String cluster) {
        await().atMost(Fleet.PATIENCE)
                .untilAsserted(() -> assertThat(
                                run(way, "get app " + name + " -o jsonpath={.status.state}/{.status.clusters.web}")
                                        .out())
                        .isEqualTo("Serving/" + cluster));
    }

    @ParameterizedTest
    @EnumSource
    void keepsASealedPasswordThroughChanges(Way way) throws IOException {
        String name = "sealed-by-" + way;
        Path file =
                Files.writeString(folder.resolve(name + ".yaml"), Documents.withSecret(name, name, "marked-password"));
        run(way, "publish --wait -f " + file).is(ExitCode.OK);
        run(way, "publish --wait -f " + file).is(ExitCode.OK);
        run(way, "set qos " + name + " cost=1 --wait").is(ExitCode.OK);
        assertThat(run(way, "history " + name + " -o jsonpath={[*].generation}")
                        .out()
                        .split(" "))
                .hasSize(2);
        assertThat(run(way, "get app " + name + " -o yaml").out())
                .contains(way == Way.kafka ? "sealed:" : "***")
                .doesNotContain("marked-password");
    }

    @ParameterizedTest
    @EnumSource
    void keepsThePasswordThatAChartGenerates(Way way) {
        String name = "chart-by-" + way;
        String chart = " -f src/test/resources/charts/postgres --cluster cloud-cost --name " + name;
        Supplier<String> password = () -> federation
                .member("cloud-cost")
                .view()
                .get(new ApiResource("v1", "secrets"), name, "db")
                .orElseThrow()
                .at("/data/password")
                .asText();
        run(way, "publish --wait" + chart).is(ExitCode.OK);
        String first = password.get();

        run(way, "publish --wait" + chart).is(ExitCode.OK);
        run(way, "set qos " + name + " cost=1 --wait").is(ExitCode.OK);
        assertThat(run(way, "history " + name + " -o jsonpath={[*].generation}")
                        .out()
                        .split(" "))
                .hasSize(2);
        assertThat(run(way, "diff --set maxConnections=77" + chart).out())
                .contains("max_connections=77")
                .doesNotContainPattern("(?m)^[-+].*(password|checksum)");

        run(way, "delete app " + name + " --orphan --wait").is(ExitCode.OK);
        run(way, "publish --wait --set maxConnections=77" + chart).is(ExitCode.OK);
        assertThat(password.get()).isEqualTo(first);

        run(way, "publish --wait --renew db" + chart).is(ExitCode.OK);
        assertThat(password.get()).isNotEqualTo(first);
        run(way, "rollback " + name + " --wait").is(ExitCode.OK);
        assertThat(password.get()).isEqualTo(first);
        run(way, "delete app " + name + " --wait").is(ExitCode.OK);
    }

    @ParameterizedTest
    @EnumSource
    void publishesChangesRollsBackAndDeletes(Way way) throws IOException {
        String name = "life-by-" + way;
        String first = file(App.named(name).component("web", "any"));
        assertThat(run(way, "publish -f " + first + " --if-generation none --wait")
                        .is(ExitCode.OK)
                        .out())
                .containsPattern(
                        "^" + name + " published: qonnect.specs.v1 partition 0 offset (\\d+) = generation \\1\n");

        run(way, "publish -f " + first + " --wait").is(ExitCode.OK);
        run(way, "diff -f " + first).is(ExitCode.OK);

        String second = file(App.named(name).component("web", "any").image("2"));
        assertThat(run(way, "diff -f " + second).is(ExitCode.REFUSED).out()).contains("main:2");
        assertThat(run(way, "publish -f " + second + " --if-generation none")
                        .is(ExitCode.NOT_ACCEPTED)
                        .err())
                .contains("GENERATION_CONFLICT");
        // each of these builds on the one before, although none waits
        run(way, "publish -f " + second).is(ExitCode.OK);
        run(way, "set qos " + name + " performance=1").is(ExitCode.OK);
        run(way, "set qos " + name + " cost=1").is(ExitCode.OK);
        run(way, "rollout status " + name + " --timeout 90s").is(ExitCode.OK);

        assertThat(run(way, "get app " + name + " -o jsonpath={..image}").out()).endsWith("main:2");
        assertThat(run(way, "history " + name + " -o jsonpath={[*].generation}")
                        .out()
                        .split(" "))
                .hasSize(4);

        run(way, "rollback " + name + " --wait").is(ExitCode.OK);
        assertThat(run(way, "get app " + name + " -o jsonpath={.status.weights.performance}")
                        .out())
                .isEqualTo("1.0");
        run(way, "move " + name + " cloud-cost --wait").is(ExitCode.OK);
        awaitServing(way, name, "cloud-cost");
        run(way, "pause " + name).is(ExitCode.OK);
        assertThat(run(way, "get app " + name + " -o json").out()).contains("\"pause\"");
        run(way, "unpause " + name).is(ExitCode.OK);
        assertThat(run(way, "resume " + name).is(ExitCode.NOT_ACCEPTED).err()).contains("nothing to resume");
        run(way, "delete app " + name + " --wait").is(ExitCode.OK);
        run(way, "get app " + name).is(ExitCode.NOT_ACCEPTED);
    }

    @ParameterizedTest
    @EnumSource
    void operatesClustersAndTenants(Way way) throws IOException {
        App app = App.named("drained-by-" + way).component("web", "cloud");
        run(way, "publish --wait -f " + file(app)).is(ExitCode.OK);
        assertThat(run(way, "drain cloud-energy --timeout 90s").is(ExitCode.OK).out())
                .endsWith("cloud-energy is empty: no copy is left there\n");
        awaitServing(way, app.name(), "cloud-cost");
        assertThat(run(way, "cordon cloud-energy").is(ExitCode.OK).out())
                .startsWith("cloud-energy is cordoned: ")
                .contains(": qonnect.clusters.v1 partition 0 offset ");
        run(way, "uncordon cloud-energy").is(ExitCode.OK);
        run(way, "set cluster cloud-energy label.way=" + way).is(ExitCode.OK);
        await().atMost(Fleet.PATIENCE)
                .untilAsserted(() -> assertThat(run(way, "get clusters -l way=" + way + " -o name")
                                .out())
                        .isEqualTo("cluster/cloud-energy\n"));
        run(way, "set cluster cloud-energy label.way=").is(ExitCode.OK);

        run(way, "set tenant " + app.name() + " --components 1").is(ExitCode.OK);
        run(
                        way,
                        "publish -f "
                                + file(App.named(app.name())
                                        .component("web", "any")
                                        .component("db", "cloud")))
                .is(ExitCode.REFUSED);
        run(way, "delete tenant " + app.name()).is(ExitCode.OK);
    }

    /** Runs first, while nothing moves in the federation. */
    @Test
    @Order(1)
    void printsTheSameAndEndsWithTheSameCode() throws IOException {
        App app = App.named("alike")
                .component("db", "cloud")
                .component("web", "any")
                .consuming("db");
        run(Way.kafka, "publish --wait -f " + file(app)).is(ExitCode.OK);
        run(Way.kafka, "set qos alike energy=1 cost=0.01 --wait").is(ExitCode.OK);
        String changed = file(App.named("alike").component("db", "edge").image("2"));
        SoftAssertions softly = new SoftAssertions();
        for (String line : """
get apps
get app alike -o yaml
get apps -o json
get apps -o custom-columns=NAME:.metadata.name,STATE:.status.state
get components alike -o wide
get pods,claims,sites,tenants,sources
get clusters -o wide --sort-by price
top apps
top clusters
describe app alike
describe cluster cloud-energy
explain alike
explain alike/web -o json
events alike
logs alike
history alike
history alike -o yaml
diff alike
diff -f FILE
publish -f FILE --dry-run=server
rollout status alike
rollback alike --dry-run=server
set qos alike cost=1 --dry-run=server
set placement alike --tier edge --dry-run=server -o json
move alike/web cloud-cost --dry-run=server
whatif --lost cloud-energy
advise alike
revoke cloud-energy --dry-run
report none
resume
resume --deletions --dry-run
get app none
get nothing
explain alike/none
describe cluster none
cordon none
delete app none
set qos alike speed=x
set cluster cloud-energy price=much
publish -f pom.xml
""".replace("FILE", changed).lines().toList()) {
            // the federation may change between the two runs
            String served = "";
            String direct = "?";
            for (int attempt = 0; attempt < 3 && !served.equals(direct); attempt++) {
                direct = comparable(run(Way.kafka, line));
                served = comparable(run(Way.gateway, line));
            }
            softly.assertThat(served).as(line).isEqualTo(direct);
        }
        softly.assertThat(run(Way.gateway, "doctor").exitCode())
                .isEqualTo(run(Way.kafka, "doctor").exitCode());
        softly.assertAll();
    }

    /** Leaves out the option that selects the federation, the program's name, and what follows the clock. */
    private String comparable(Result result) {
        return result.toString()
                .replace(kafkaOption(), "")
                .replace("./qonnect", "qonnect")
                .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|[\\d.]+ (ms|s|min)\\b *", "TIME");
    }
}
