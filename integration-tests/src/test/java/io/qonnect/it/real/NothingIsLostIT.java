package io.qonnect.it.real;

import static io.qonnect.it.real.BusyboxApplication.CLAIMS;
import static io.qonnect.it.real.BusyboxApplication.IDLE;
import static io.qonnect.it.real.BusyboxApplication.JOBS;
import static io.qonnect.it.real.BusyboxApplication.claim;
import static io.qonnect.it.real.BusyboxApplication.deployment;
import static io.qonnect.it.real.BusyboxApplication.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.event.EventReasons;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the changes, moves and deletions in which data, an address or the only working pod is at stake. The cases mostly
 * wait, so they run side by side, each in its own namespace.
 */
@NeedsRealNodes
@Tag("slow")
class NothingIsLostIT {
    private static final String CLOUD = "cloud-performance";
    private static final String FOG = "fog-energy";
    private static final String EDGE = "edge-cost";
    private static final String TO_CLOUD = "qos: {weights: {performance: 1}}";
    private static final String TO_FOG = "qos: {weights: {energy: 1}}";
    private static final String TO_EDGE = "qos: {weights: {cost: 1}}";
    private static final String NO_VOLUME = "emptyDir: {}";
    private static final String ON_CLAIM = "persistentVolumeClaim: {claimName: books}";

    /** How long a state must hold. A move that nothing holds deletes its old copy after about 20 s. */
    private static final Duration LONGER_THAN_A_MOVE = Duration.ofSeconds(35);

    private static final ExecutorService THREADS = Executors.newCachedThreadPool();
    private static RealFederation real;

    @BeforeAll
    static void start() throws IOException {
        real = RealFederation.start(1);
        // only one agent has the safety net, so that it hides no deletion in the other cases
        real.federation().real().retainClaims(FOG, "24h", real.federation().bootstrapServers());
        real.awaitClusters();
    }

    @AfterAll
    static void stop() {
        THREADS.shutdownNow();
        if (real != null) {
            real.close();
        }
    }

    private interface Case {
        void run(BusyboxApplication application) throws IOException;
    }

    @TestFactory
    List<DynamicTest> cases() {
        return List.of(
                begin("crashed", NothingIsLostIT::showsTheLastWordsOfACrashedContainer),
                begin("mounted", NothingIsLostIT::staysWithAClaimThatItOnlyMounts),
                begin("owned", NothingIsLostIT::staysWithAClaimThatItsObjectOwns),
                begin("stuck", NothingIsLostIT::keepsTheSettingsOfThePodThatStillServes),
                begin("indexed", NothingIsLostIT::doesNotRunAnIndexedJobAgain),
                begin("blip", NothingIsLostIT::keepsItsAddressThroughAReadinessFailure),
                begin("renamed", NothingIsLostIT::handsPodAndClaimToTheRenamedApplication),
                begin("deleted", NothingIsLostIT::findsTheDataOfADeletedApplication));
    }

    private static DynamicTest begin(String namespace, Case test) {
        Future<?> running = THREADS.submit(() -> {
            test.run(new BusyboxApplication(real, namespace, "library"));
            return null;
        });
        return DynamicTest.dynamicTest(namespace, running::get);
    }

    private static void staysWithAClaimThatItOnlyMounts(BusyboxApplication app) throws IOException {
        app.createByHand(EDGE, CLAIMS, claim("books"));
        app.createByHand(CLOUD, CLAIMS, claim("books"));
        String pods = deployment(ON_CLAIM, IDLE, "true");
        assertThat(app.publish(TO_EDGE, pods)).contains("spec.claims");
        app.awaitServing(EDGE);

        app.publish(TO_CLOUD, pods);
        holds(
                "no copy starts on the empty claim",
                () -> app.uids(CLOUD, ApiResource.DEPLOYMENTS).isEmpty());

        app.publish(TO_CLOUD + ", claims: {books: SameEverywhere}", pods);
        app.awaitServing(CLOUD);
        assertThat(app.uids(EDGE, CLAIMS)).hasSize(1);
    }

    private static void staysWithAClaimThatItsObjectOwns(BusyboxApplication app) throws IOException {
        String pods = deployment(NO_VOLUME, IDLE, "true");
        app.publish(TO_EDGE, pods);
        app.awaitServing(EDGE);
        String owner = app.uids(EDGE, ApiResource.DEPLOYMENTS).get(0);
        app.createByHand(
                EDGE,
                CLAIMS,
                claim("made-by-operator, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: main, uid: \""
                        + owner + "\"}]"));
        real.await("the claim is known", () -> real.run("get", "claims").contains("made-by-operator"));

        app.publish(TO_CLOUD, pods);

        holds(
                "no copy starts elsewhere, and the claim exists",
                () -> app.uids(CLOUD, ApiResource.DEPLOYMENTS).isEmpty()
                        && app.uids(EDGE, CLAIMS).size() == 1);
    }

    private static void keepsTheSettingsOfThePodThatStillServes(BusyboxApplication app) throws IOException {
        publishWithSettings(app, "first", "ready");
        app.awaitServing(CLOUD);
        String oldPod = app.readyPods(CLOUD).get(0).at("/metadata/name").asText();

        publishWithSettings(app, "second", "broken");
        real.await(
                "describe names what stays",
                () -> real.run("get", "components", app.key(), "-o", "json").contains("StillInUse"));
        app.api(CLOUD).delete(ApiResource.PODS, "stuck", oldPod);
        real.await("the old pod is replaced", () -> app.readyPods(CLOUD).size() == 1);

        publishWithSettings(app, "third", "ready");
        real.await(
                "the deletion is an event",
                () -> real.run("events")
                        .lines()
                        .anyMatch(
                                line -> line.contains(EventReasons.OBJECT_DELETED) && line.contains("settings-first")));
        assertThat(app.api(CLOUD).get(ApiResource.CONFIG_MAPS, "stuck", "settings-first"))
                .isEmpty();
    }

    private static void publishWithSettings(BusyboxApplication app, String suffix, String key) throws IOException {
        app.publish(
                TO_CLOUD,
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings-" + suffix + "}, data: {" + key + ": x}}",
                deployment("configMap: {name: settings-" + suffix + "}", IDLE, "test -f /volume/ready"));
    }

    private static void showsTheLastWordsOfACrashedContainer(BusyboxApplication app) throws IOException {
        app.publish(
                TO_EDGE,
                "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {PASSWORD: open-sesame}}",
                """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: main}, spec: {selector: {matchLabels: {app: main}},
              template: {metadata: {labels: {app: main}}, spec: {containers: [{name: main, image: "busybox:1.36",
                terminationMessagePolicy: FallbackToLogsOnError, envFrom: [{secretRef: {name: login}}],
                command: [sh, -c, "echo starting; echo the login $PASSWORD was refused; exit 3"]}]}}}}""");
        real.await("the application is accepted", () -> !app.status().isMissingNode());

        real.await("the last words arrive, and kubectl prints the same run", () -> {
            List<String> page = real.run("describe", "app", app.key())
                    .lines()
                    .map(String::strip)
                    .toList();
            assertThat(page).noneMatch(line -> line.contains("open-sesame"));
            Optional<String> command = page.stream()
                    .filter(line -> line.startsWith("kubectl") && line.endsWith("--previous"))
                    .findFirst();
            return page.containsAll(List.of("| starting", "| the login *** was refused"))
                    && page.stream().anyMatch(line -> line.contains("exit code 3"))
                    && command.isPresent()
                    && outputOf(command.get()).equals("starting\nthe login open-sesame was refused\n");
        });
    }

    /** Runs a suggested {@code kubectl} line with the kubeconfig of the cluster that it names. */
    private static String outputOf(String line) throws IOException {
        ProcessBuilder command = new ProcessBuilder(line.split(" ")).redirectErrorStream(true);
        String context = command.command().get(2);
        command.environment()
                .put(
                        "KUBECONFIG",
                        real.federation().member(context).kubeconfig().toString());
        String output = new String(command.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        System.out.println("[real] $ " + line + "\n" + output);
        return output;
    }

    private static void doesNotRunAnIndexedJobAgain(BusyboxApplication app) throws IOException {
        String job = """
                {apiVersion: batch/v1, kind: Job, metadata: {name: count}, spec: {completions: 3, completionMode: Indexed,
                 template: {spec: {restartPolicy: Never,
                  containers: [{name: main, image: "busybox:1.36", command: [sleep, "10"]}]}}}}""";
        app.publish(TO_EDGE, job);
        real.await("the Job runs", () -> !app.readyPods(EDGE).isEmpty());

        app.publish(TO_CLOUD, job);
        real.await(
                "the Job has ended",
                () -> app.objects(EDGE, JOBS).stream()
                        .allMatch(found -> found.path("status").has("completionTime")));

        holds("the Job does not begin again", () -> app.uids(CLOUD, JOBS).isEmpty());
    }

    private static void keepsItsAddressThroughAReadinessFailure(BusyboxApplication app) throws IOException {
        String balancer = "{apiVersion: v1, kind: Service, metadata: {name: door},"
                + " spec: {type: LoadBalancer, selector: {app: main}, ports: [{port: 80}]}}";
        // a connection to port 9000 makes the pod unready for ten seconds
        String pods = deployment(
                NO_VOLUME,
                "while :; do nc -l -p 9000 </dev/null; touch /volume/away; sleep 10; rm /volume/away; done",
                "test ! -f /volume/away");
        app.publish(TO_EDGE, balancer, pods);
        app.awaitServing(EDGE);
        giveAddress(app, EDGE);
        List<String> oldBalancer = app.uids(EDGE, ApiResource.SERVICES);
        app.publish(TO_CLOUD, balancer, pods);
        real.await(
                "the move waits for an address",
                () -> real.run("describe", "app", app.key()).contains("main in " + CLOUD + " to take over"));

        new Socket(app.readyPods(EDGE).get(0).at("/status/podIP").asText(), 9000).close();
        real.await("the old pod is unready", () -> app.readyPods(EDGE).isEmpty());

        holds(
                "the old load balancer exists",
                () -> app.uids(EDGE, ApiResource.SERVICES).containsAll(oldBalancer));
        giveAddress(app, CLOUD);
        app.awaitServing(CLOUD);
    }

    private static void giveAddress(BusyboxApplication app, String cluster) {
        app.api(cluster)
                .patchStatus(
                        ApiResource.SERVICES,
                        "blip",
                        "door",
                        parse("{status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}"));
    }

    private static void handsPodAndClaimToTheRenamedApplication(BusyboxApplication old) throws IOException {
        String[] manifests = {claim("books"), deployment(ON_CLAIM, IDLE, "true")};
        old.publish(TO_EDGE, manifests);
        old.awaitServing(EDGE);
        List<String> pods = old.uids(EDGE, ApiResource.PODS);
        List<String> claims = old.uids(EDGE, CLAIMS);

        BusyboxApplication renamed = new BusyboxApplication(real, "renamed", "archive");
        renamed.publish(TO_CLOUD + ", adopt: true", manifests);
        renamed.awaitServing(EDGE);
        real.await("the old application has ended", () -> old.status().isMissingNode());

        holds(
                "pod and claim are the same",
                () -> renamed.uids(EDGE, ApiResource.PODS).equals(pods)
                        && renamed.uids(EDGE, CLAIMS).equals(claims));
    }

    private static void findsTheDataOfADeletedApplication(BusyboxApplication app) throws IOException {
        String hasData = "test -f /volume/catalogue";
        app.publish(TO_FOG, claim("books"), deployment(ON_CLAIM, "touch /volume/catalogue; " + IDLE, hasData));
        app.awaitServing(FOG);
        real.run("delete", "app", app.key(), "--timeout", "3m");
        real.await("the claim expires", () -> real.run("get", "claims").contains("Expiring"));

        // this version writes nothing, so its pod is ready only on the old data
        String said = app.publish(TO_CLOUD, claim("books"), deployment(ON_CLAIM, IDLE, hasData));

        assertThat(said).contains("is kept in " + FOG);
        app.awaitServing(FOG);
        real.await(
                "the claim no longer expires", () -> !real.run("get", "claims").contains("Expiring"));
    }

    private static void holds(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .failFast(what, () -> !condition.call())
                .during(LONGER_THAN_A_MOVE)
                .atMost(RealFederation.PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(condition);
    }
}
