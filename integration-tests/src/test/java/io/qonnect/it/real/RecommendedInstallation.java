package io.qonnect.it.real;

import static io.qonnect.it.real.InstallationSite.CLOUD;
import static io.qonnect.it.real.InstallationSite.CLUSTERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.real.KubernetesBinaries;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/**
 * QONNECT as docs/tasks/install-with-helm.md recommends it, installed with that page's commands. It has fewer replicas than the chart's
 * defaults, so that it fits on two cores.
 */
final class RecommendedInstallation implements AutoCloseable {
    static final String TIMEOUT = "--timeout " + RealFederation.PATIENCE.toSeconds() + "s";

    final InstallationSite site;

    /** The shell of a user who reaches the hub and has no Kafka user. */
    final UserShell team;

    /** The shell of the operator, with a Kafka user of that role. */
    final UserShell operator;

    final String gatewayUrl;

    private final InstalledArtifacts artifacts;
    private final FederationView view = new FederationView();
    private final TopicFollower follower;

    RecommendedInstallation(InstallationSite site, InstalledArtifacts artifacts, Path home) {
        this.site = site;
        this.artifacts = artifacts;
        String path = String.join(
                ":",
                artifacts.programs().toString(),
                String.valueOf(ExternalToolProvider.ofUser().helm().getParent()),
                String.valueOf(
                        KubernetesBinaries.findProgram("kubectl").orElseThrow().getParent()),
                System.getenv("PATH"));
        team = new UserShell(home, Map.of("PATH", path, "HOME", home.toString(), "QONNECT_SKIP_BUILD", "1"))
                .with("KUBECONFIG", site.cluster(CLOUD).kubeconfig());
        operator = team.with("QONNECT_BOOTSTRAP_SERVERS", site.broker.bootstrapServers())
                .with("QONNECT_KAFKA_CONFIG", site.users.clientFile("operator"));
        installControl();
        gatewayUrl = site.exposeWithTls(
                operator.run("kubectl --namespace qonnect get service qonnect-gateway -o jsonpath={.spec.clusterIP}"),
                8480);

        follower = new TopicFollower(site.broker.access(), topic -> true, view::accept);
        // the kubelet can take a minute or two to give a running pod the new Secret
        await("Streams announces a key", state -> state.sealing().isPresent());
        CLUSTERS.forEach(this::invite);
        awaitClusters();
    }

    private void installControl() {
        Folders.write(operator.folder().resolve("ca.crt"), Folders.read(site.authority.certificate()));
        for (String user : new String[] {"control", "gateway"}) {
            Folders.write(
                    operator.folder().resolve(user + ".properties"),
                    Folders.read(site.users.clientFile(user))
                            .replace(site.authority.certificate().toString(), "/etc/qonnect/kafka/ca.crt"));
        }
        operator.run("""
                kubectl create namespace qonnect
                kubectl --namespace qonnect create secret generic kafka-client --from-file=client.properties=control.properties --from-file=ca.crt
                kubectl --namespace qonnect create secret generic kafka-gateway --from-file=client.properties=gateway.properties --from-file=ca.crt
                helm install qonnect %1$s --namespace qonnect --create-namespace %2$s \
                  --set kafka.bootstrapServers=%3$s --set etcd.endpoints=%4$s --set kafka.secret=kafka-client \
                  --set cloudEstimates=true --set requireDeclaredLabels=true --set sealing.enabled=true \
                  --set lead.replicas=2 --set streams.replicas=1 --set gateway.replicas=1
                kubectl --namespace qonnect wait job -l app.kubernetes.io/component=keys --for condition=Complete --timeout 5m
                qonnect keys export --secret qonnect-keys --namespace qonnect --to keys-backup.json
                helm upgrade qonnect %1$s --namespace qonnect --reset-then-reuse-values \
                  --set gateway.login=kubernetes --set gateway.kafkaSecret=kafka-gateway --set hub.enabled=true
                kubectl --namespace qonnect wait deployment --all --for condition=Available %5$s
                """.formatted(
                        artifacts.controlChart(),
                        artifacts.controlValues(),
                        site.broker.bootstrapServers(),
                        site.etcd.endpoint(),
                        TIMEOUT));
    }

    private void invite(String cluster) {
        String line = operator.run("""
                qonnect join %1$s --tier %2$s --label zone=%1$s --network company --invite \
                  --gateway-url %3$s --gateway-ca ca.crt --admin-config %4$s
                """.formatted(
                        cluster,
                        cluster.substring(0, cluster.indexOf('-')),
                        gatewayUrl,
                        site.users.clientFile(KafkaUsers.ADMIN)));
        team.with("KUBECONFIG", site.cluster(cluster).kubeconfig())
                .run(line.strip() + " --set claimRetention=24h --set apiPatience=15m " + artifacts.agentValues());
    }

    void awaitClusters() {
        await(
                "every cluster reports",
                state -> CLUSTERS.stream()
                        .allMatch(cluster -> state.profiles().containsKey(cluster) && !state.isOffline(cluster)));
        await(
                "every cluster is Ready",
                () -> operator.run("qonnect get clusters")
                                .lines()
                                .filter(row -> row.contains(" Ready "))
                                .count()
                        == CLUSTERS.size());
    }

    /** Returns what the topics say now. */
    FederationView view() {
        follower.readToEnd();
        return view;
    }

    void await(String what, Predicate<FederationView> condition) {
        await(what, () -> condition.test(view()));
    }

    void await(String what, Callable<Boolean> condition) {
        UserShell.print("waiting until " + what);
        Awaitility.await(what)
                .atMost(RealFederation.PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .pollInSameThread()
                .until(condition);
    }

    /** Adds a key, saves the keys, and returns when Streams seals with the new one. */
    void rotateKey() {
        var before = view().sealing().orElseThrow();
        String oldKey = operator.run("qonnect keys public");
        operator.run("""
                qonnect keys rotate --secret qonnect-keys --namespace qonnect
                qonnect keys export --secret qonnect-keys --namespace qonnect --to keys-backup.json
                """);
        await(
                "Streams announces the key",
                state -> !state.sealing().orElseThrow().equals(before));
        assertThat(operator.run("qonnect keys public")).isNotEqualTo(oldKey);
    }

    @Override
    public void close() {
        follower.close();
    }
}
