package io.qonnect.it.real;

import static io.qonnect.it.real.BareClusters.FIRST;
import static io.qonnect.it.real.BareClusters.join;
import static io.qonnect.it.real.BareClusters.kubectl;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.real.RealNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets {@code install} and {@code join} meet obstacles and be killed, and repeats them until two clusters run. */
@NeedsRealNodes
@Tag("slow")
class InstallFaultsIT {
    /** The hash of each Secret of QONNECT when it was first seen, by cluster and name. */
    private final Map<String, Integer> secrets = new HashMap<>();

    @Test
    void repeatingLeadsToTheSameEnd(@TempDir Path folder) throws IOException {
        try (BareClusters site = new BareClusters(folder, "dublin")) {
            Assertions.assertAll(
                    () -> assertChecksComeFirst(site),
                    () -> installDespiteFaults(site),
                    () -> joinDespiteFaults(site),
                    () -> assertNamesAreUnique(site));
            site.shell.run("qonnect cordon paris\nqonnect publish -f $EXAMPLES/hello.yaml --wait");
            site.awaitHello("dublin");
        }
    }

    private static void assertChecksComeFirst(BareClusters site) {
        site.shell.run("jq '.users[].user.as = \"guest\"' .kube/config >guest\n" + kubectl(FIRST)
                + "annotate storageclass --all storageclass.kubernetes.io/is-default-class-");
        assertThat(site.shell.runFailing(3, site.install(FIRST) + " --kubeconfig guest"))
                .contains("You may not create namespaces", "cluster-admin");
        assertThat(site.shell.runFailing(3, site.install(FIRST)))
                .contains("no default storage class", "--storage-class", "local-path");
        assertThat(site.shell.run(site.install(FIRST) + " --storage-class local-path --dry-run"))
                .contains("requireDeclaredLabels: true");
        assertThat(site.shell.run(kubectl(FIRST) + "get services,secrets -o name"))
                .doesNotContain("kafka", "helm");
    }

    private void installDespiteFaults(BareClusters site) throws IOException {
        String install = site.install(FIRST) + " --storage-class local-path";
        assertThat(site.shell.runFailing(4, install)).contains("got no address", "--node-port");
        String byNodes = install + " --node-port";
        kill(site, byNodes, output -> output.contains("Members reach"));
        kill(
                site,
                byNodes,
                output -> secretsOf(site, FIRST)
                        .anyMatch(secret -> secret.at("/metadata/name").asText().equals("qonnect-kafka-control")));
        String wrongImage = byNodes + " --set etcd.image=localhost/missing:1";
        killWhileHelmWorks(site, wrongImage, FIRST);
        assertThat(site.shell.runFailing(4, wrongImage)).contains("cannot pull localhost/missing:1", "--registry");
        kill(
                site,
                byNodes + " --set etcd.image="
                        + new YAMLMapper()
                                .readTree(new File("../charts/qonnect/values.yaml"))
                                .at("/etcd/image")
                                .asText(),
                output -> output.contains("Setting up"));
        kill(site, byNodes, output -> output.contains("Registering"));
        assertThat(site.shell.run(byNodes)).contains("paris is Ready");
        assertSecretsAreKept(site);
    }

    private void joinDespiteFaults(BareClusters site) throws IOException {
        String rule = "PREROUTING -t raw -p tcp --dport 30000:32767 -j DROP";
        RealNode node = site.cluster(FIRST).nodes().get(0);
        for (String step : List.of("Registering", "Setting up", "Installing")) {
            kill(site, join("dublin"), output -> output.contains(step));
        }
        node.runInNetwork(("iptables -I " + rule).split(" ", -1));
        killWhileHelmWorks(site, join("dublin"), "dublin");
        kill(site, join("dublin"), output -> output.contains("  qonnect-agent "));
        String closed = site.shell.runFailing(4, join("dublin"));
        node.runInNetwork(("iptables -D " + rule).split(" ", -1));
        assertThat(site.shell.run(join("dublin"))).contains("dublin is Ready");
        assertThat(closed).contains("must reach Kafka at " + node.address(), "firewalls");
        assertSecretsAreKept(site);
        assertThat(secrets)
                .containsKeys("paris/qonnect-keys", "paris/qonnect-kafka-authority", "dublin/qonnect-kafka-agent");
    }

    private static void assertNamesAreUnique(BareClusters site) {
        assertThat(site.shell.runFailing(1, "qonnect join cork --tier edge --kube-context dublin"))
                .contains("has joined as dublin");
        assertThat(site.shell.runFailing(1, join(FIRST))).contains("is a member already");
        assertThat(site.shell.runFailing(1, site.install("lyon"))).contains("is installed as paris");
    }

    /**
     * Kills a command while its Helm release is pending. Helm is limited to one request a second, because a small chart is
     * otherwise pending for less time than passes between two polls.
     */
    private void killWhileHelmWorks(BareClusters site, String command, String cluster) throws IOException {
        kill(site, "env HELM_QPS=1 HELM_BURST_LIMIT=1 " + command, output -> isHelmAtWork(site, cluster));
    }

    /** Kills a command and its children as soon as a condition holds. The condition gets the output so far. */
    private void kill(BareClusters site, String command, Predicate<String> point) throws IOException {
        Path log = site.shell.folder().resolve("killed.log");
        Process process = site.shell
                .prepare("exec " + command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(4))
                    .pollInterval(Duration.ofMillis(30))
                    .failFast(() -> !process.isAlive())
                    .until(() -> point.test(Files.readString(log)));
        } finally {
            Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
            UserShell.print("$ " + command + "\n" + Files.readString(log) + "KILLED");
        }
        assertSecretsAreKept(site);
    }

    private void assertSecretsAreKept(BareClusters site) {
        for (String cluster : List.of(FIRST, "dublin")) {
            secretsOf(site, cluster)
                    .filter(secret -> secret.at("/metadata/name").asText().startsWith("qonnect-k"))
                    .forEach(secret -> {
                        String name =
                                cluster + "/" + secret.at("/metadata/name").asText();
                        int hash = secret.path("data").hashCode();
                        assertThat(secrets.computeIfAbsent(name, first -> hash))
                                .as(name)
                                .isEqualTo(hash);
                    });
        }
    }

    private static boolean isHelmAtWork(BareClusters site, String cluster) {
        return secretsOf(site, cluster)
                .anyMatch(
                        secret -> secret.at("/metadata/labels/status").asText().startsWith("pending"));
    }

    private static Stream<JsonNode> secretsOf(BareClusters site, String cluster) {
        return site.cluster(cluster).view().list(new ApiResource("v1", "secrets"), "qonnect-system", null).stream();
    }
}
