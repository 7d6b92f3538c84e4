package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.ProductProcess;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Puts the lead, Streams, agents and command line of 0.0.3, which knows no {@code spread}, into a federation with
 * spread applications. Then removes the field, and goes back to that release.
 */
@NeedsTools
@Tag("slow")
class SpreadUpgradeIT {
    private static final String APPLICATION = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: %s}
            spec:
              components:
              - name: main
                %s
                %s
                manifests:
                - apiVersion: apps/v1
                  kind: Deployment
                  metadata: {name: main}
                  spec:
                    selector: {matchLabels: {app: main}}
                    template:
                      metadata: {labels: {app: main}}
                      spec: {containers: [{name: main, image: 'registry.example/main:1'}]}
            """;
    private static final String BACKEND = "backend";
    private static final String TILLS = "tills";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    @Test
    void stopsNoCopyAndGoesBackAfterLastSpreadIsRemoved() throws Exception {
        Distribution old = new Release(Path.of("../cli/src/test/released/dc45c84b")).build();
        try (Federation federation =
                Federation.start(Operator.simulated(folder, 4), Distribution.find(), ProgressListener.SILENT)) {
            Operator operator = new Operator(federation.bootstrapServers());
            operator.awaitClusters(4);
            operator.run("publish", "-f", file(BACKEND, "spread: {clusters: 2}"), "--wait", "--timeout", "2m");
            operator.run("publish", "-f", file(TILLS, "spread: {clusters: All}"), "--wait", "--timeout", "2m");
            eventually(() -> assertThat(Operator.pods(federation, BACKEND)).hasSize(2));
            eventually(() -> assertThat(Operator.pods(federation, TILLS)).hasSize(2));

            List<String> pods = Operator.pods(federation, null);
            earlierCommandLineDropsNothing(old, operator);
            replaceAll(federation, old);
            earlierLeadDoesNotLead(federation, operator);
            assertThat(Operator.pods(federation, null)).isEqualTo(pods);

            newLeadReplacesLostCopy(federation, operator);
            goesBack(federation, old, operator);
        }
    }

    private void earlierCommandLineDropsNothing(Distribution old, Operator operator) throws IOException {
        operator.run("set", "qos", TILLS, "energy=1", "--wait", "--timeout", "2m");

        assertThat(runEarlier(old, operator, "get", "apps")).contains(BACKEND, TILLS);
        assertThat(runEarlier(old, operator, "doctor")).contains("cannot be read by this version");
        runEarlier(old, operator, "set", "qos", BACKEND, "cost=1");
        runEarlier(old, operator, "rollback", TILLS);

        eventually(() -> assertThat(events(operator, EventReasons.SPEC_REFUSED))
                .hasSize(2)
                .allMatch(message -> message.contains("earlier release") && message.contains("spread")));
        assertThat(operator.get("apps"))
                .allMatch(app -> app.at("/spec/components/0").has("spread"));
    }

    /** Replaces the lead, Streams and all agents. The earlier lead is then the only one, and wins the election. */
    private static void replaceAll(Federation federation, Distribution old) {
        List<String> names = federation.productNames();
        List<ProductProcess> before = names.stream().map(federation::product).toList();
        names.forEach(name -> federation.startSuccessor(name, old, Map.of()));
        names.forEach(name -> federation.product(name).awaitReady());
        before.forEach(ProductProcess::terminate);
    }

    private static void earlierLeadDoesNotLead(Federation federation, Operator operator) {
        String earlier = federation.product("lead-1").name();

        eventually(() -> assertThat(events(operator, EventReasons.TERM_ENDED))
                .anyMatch(message -> message.startsWith(earlier) && message.contains("newer version")));
        assertThat(events(operator, EventReasons.LEADER_CHANGED)).noneMatch(message -> message.startsWith(earlier));
    }

    /** Loses a cluster while only earlier processes run, and then adds a lead of this version beside the earlier one. */
    private static void newLeadReplacesLostCopy(Federation federation, Operator operator) {
        String lost = Operator.pods(federation, BACKEND).stream()
                .map(pod -> pod.substring(0, pod.indexOf(' ')))
                .filter(cluster -> cluster.startsWith("cloud"))
                .findFirst()
                .orElseThrow();
        List<String> survivors = pods(federation, lost, null);

        federation.killCluster(lost);
        federation.startSuccessor("lead-2", Distribution.find(), Map.of()).awaitReady();

        eventually(() -> assertThat(pods(federation, lost, BACKEND)).hasSize(2));
        assertThat(pods(federation, lost, null)).containsAll(survivors);

        federation.restartCluster(lost);
        operator.awaitClusters(4);
        eventually(() -> assertThat(Operator.pods(federation, BACKEND)).hasSize(2));
    }

    private void goesBack(Federation federation, Distribution old, Operator operator) throws IOException {
        List<String> spread = Operator.pods(federation, null);
        operator.run("publish", "-f", file(BACKEND, ""), "--wait", "--timeout", "2m");
        runEarlier(old, operator, "publish", "-f", file(TILLS, ""));
        eventually(() -> assertThat(events(operator, EventReasons.SPREAD_RECORDS_TRIMMED))
                .hasSize(1));
        assertThat(operator.attempt("doctor").out()).doesNotContain("0.0.3");
        eventually(() -> assertThat(Operator.pods(federation, null)).hasSize(2));
        List<String> single = Operator.pods(federation, null);
        assertThat(spread).containsAll(single);

        UpgradeIT.replace(federation, "lead-1", old);
        federation.product("lead-2").terminate();
        String earlier = federation.product("lead-1").name();
        eventually(() -> assertThat(events(operator, EventReasons.LEADER_CHANGED))
                .anyMatch(message -> message.startsWith(earlier)));
        // new versions prove that the earlier lead has planned both applications
        for (String application : List.of(BACKEND, TILLS)) {
            String file = file(application, "startDeadline: 11m");
            operator.run("publish", "-f", file, "--wait", "--timeout", "2m");
        }

        assertThat(Operator.pods(federation, null)).isEqualTo(single);
    }

    /** Writes an application. The backend may run in three of the four clusters, and the tills in the two outside the cloud. */
    private String file(String name, String field) throws IOException {
        String tiers = name.equals(BACKEND) ? "tier: [cloud, fog]" : "tier: [fog, edge]";
        return Files.writeString(folder.resolve(name + ".yaml"), APPLICATION.formatted(name, tiers, field))
                .toString();
    }

    /** Runs the earlier command line, which must not crash, and returns its output. */
    private String runEarlier(Distribution old, Operator operator, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                old.home().resolve("cli/target/cli-0.1.0-SNAPSHOT.jar").toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--bootstrap-servers", operator.bootstrapServers()));
        Path log = Files.createTempFile(folder, "cli", ".log");
        try (ChildProcess cli = ChildProcess.start(new ChildProcessSpec("cli", command, Map.of(), log, false))) {
            assertThat(cli.waitExit(PATIENCE)).isTrue();
        }
        String output = Files.readString(log);
        System.out.println(Instant.now() + " " + List.of(arguments) + System.lineSeparator() + output);
        assertThat(output).doesNotContain("Exception");
        return output;
    }

    private static List<String> events(Operator operator, String reason) {
        return operator.get("events").stream()
                .filter(event -> event.path("reason").asText().equals(reason))
                .map(event -> event.path("message").asText())
                .toList();
    }

    /** Returns the pods of all clusters but a lost one, as {@link Operator#pods} does. */
    private static List<String> pods(Federation federation, String lost, @Nullable String namespace) {
        return Operator.pods(
                federation,
                federation.clusterNames().stream()
                        .filter(name -> !name.equals(lost))
                        .toList(),
                namespace);
    }
}
