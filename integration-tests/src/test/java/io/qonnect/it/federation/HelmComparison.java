package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.Main;
import io.qonnect.client.changes.input.ApplicationFileReader;
import io.qonnect.it.operations.Operator;
import io.qonnect.it.operations.Shell;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.MemberCluster;
import io.qonnect.testbed.kubernetes.RecordedChange;
import io.qonnect.testbed.kubernetes.WatchRecorder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;

/** Gives one application to Helm in one cluster, and to QONNECT in others. Plain manifests go to kubectl instead of Helm. */
final class HelmComparison {
    private static final ApiResource JOBS = new ApiResource("batch/v1", "jobs");
    private static final ApiResource SLICES = new ApiResource("discovery.k8s.io/v1", "endpointslices");

    private final ChartFederation federation;
    private final Path folder;
    private final String name;
    private final Path file;
    private final boolean isChart;
    private final SoftAssertions softly = new SoftAssertions();

    /** Creates the comparison for a folder with {@code src}, and for a chart also {@code values.yaml} and {@code upgrade.yaml}. */
    HelmComparison(ChartFederation federation, Path folder, Path scratch) {
        this.federation = federation;
        this.folder = folder;
        name = folder.getFileName().toString();
        file = scratch.resolve(name + ".yaml");
        isChart = Files.exists(folder.resolve("src/Chart.yaml"));
    }

    void compare() throws IOException {
        MemberCluster member = federation.members.get(0);
        init(name, "  placement: {clusterAffinity: {clusterNames: [" + member.name() + "]}}\n");
        assertThat(Files.readAllLines(file)).hasSizeLessThanOrEqualTo(15);
        Operator.Result dryRun = federation.operator.attempt("publish", "-f", file.toString(), "--dry-run=client");
        assertThat(dryRun.code()).as(dryRun.err()).isZero();
        List<String> commands =
                dryRun.err().lines().filter(line -> line.contains("| kubectl")).toList();
        assertThat(commands).hasSizeLessThanOrEqualTo(1);
        commands.forEach(command -> Shell.run(member.kubeconfig(), command));
        String template = "helm template " + name + " src -f values.yaml --kube-version 1.34.3 -n " + name;
        Set<String> generated = isChart
                ? ObjectFields.differing(ObjectFields.of(judge(template)), ObjectFields.of(judge(template)))
                : Set.of();
        judge("kubectl create namespace " + name);

        Map<String, String> installed = step("installation", member, generated, List.of());
        assertThat(installed).isNotEmpty();
        softly.assertThat(step("the same again", member, generated, List.of()))
                .as("the same again")
                .isEqualTo(installed);
        if (isChart) {
            Set<String> changed = ObjectFields.differing(
                    installed,
                    step(
                            "upgrade",
                            member,
                            generated,
                            List.of("--values", folder.resolve("upgrade.yaml").toString())));
            softly.assertThat(changed)
                    .as("changed by the upgrade")
                    .isNotEmpty()
                    .noneMatch(field -> field.startsWith("Secret/") && generated.contains(field));
        }
        softly.assertAll();
    }

    /** Publishes, and compares objects and hooks. Publishing the same again is no upgrade, so Helm's hooks are not expected then. */
    private Map<String, String> step(String step, MemberCluster member, Set<String> generated, List<String> options) {
        List<String> hooksOfHelm = hooksDuring(
                federation.ofHelm,
                () -> judge((isChart
                                ? "helm upgrade --install " + name + " src -f values.yaml " + String.join(" ", options)
                                : "kubectl apply --server-side -f src")
                        + " -n " + name));
        List<String> hooks = hooksDuring(member, () -> publish(options));
        softly.assertThat(hooks)
                .as("hooks of " + step)
                .isEqualTo(step.equals("the same again") ? List.of() : hooksOfHelm);
        // claims of StatefulSets appear, and dropped objects go, a moment after either command has ended
        softly.assertThatCode(() -> await().atMost(Duration.ofSeconds(20))
                        .pollInterval(Duration.ofSeconds(2))
                        .pollDelay(Duration.ZERO)
                        .untilAsserted(() -> assertThat(differences(member, generated))
                                .as(step)
                                .isEmpty()))
                .doesNotThrowAnyException();
        Map<String, String> fields = ObjectFields.in(member.view(), name);
        System.out.printf(
                "%s, %s: %d fields, hooks %s, Helm's hooks %s%n", name, step, fields.size(), hooks, hooksOfHelm);
        return fields;
    }

    private List<String> differences(MemberCluster member, Set<String> generated) {
        Map<String, String> expected = ObjectFields.in(federation.ofHelm.view(), name);
        Map<String, String> actual = ObjectFields.in(member.view(), name);
        return ObjectFields.differing(expected, actual).stream()
                .filter(field ->
                        !(generated.contains(field) && expected.containsKey(field) && actual.containsKey(field)))
                .map(field -> "%s: %.60s, with Helm %.60s".formatted(field, actual.get(field), expected.get(field)))
                .toList();
    }

    private List<String> hooksDuring(MemberCluster member, Runnable action) {
        List<JsonNode> earlier = member.view().list(JOBS, name, null).stream()
                .map(job -> job.at("/metadata/uid"))
                .toList();
        try (WatchRecorder jobs = member.view().watch(JOBS, name, null)) {
            action.run();
            return jobs.history().stream()
                    .filter(change -> change.type().equals("ADDED"))
                    .map(RecordedChange::object)
                    .filter(job -> Hooks.isOfHelm(job) && !earlier.contains(job.at("/metadata/uid")))
                    .map(job -> job.at("/metadata/name").asText())
                    .toList();
        }
    }

    /** Deals the components out to the members. Any component may call any Service, so each of these clusters needs all endpoints. */
    void splitOverMembers() throws IOException {
        String namespace = name + "-split";
        init(namespace, "");
        List<ComponentSpec> components = ApplicationFileReader.read(file)
                .orElseThrow()
                .application()
                .spec()
                .components();
        StringBuilder placement = new StringBuilder("  components:\n");
        for (int i = 0; i < components.size(); i++) {
            placement.append("  - {name: %s, placement: {clusterAffinity: {clusterNames: [%s]}}}\n"
                    .formatted(
                            components.get(i).name(),
                            federation
                                    .members
                                    .get(i % federation.members.size())
                                    .name()));
        }
        Files.writeString(file, placement, StandardOpenOption.APPEND);
        publish(List.of());
        List<String> services = components.stream()
                .flatMap(component -> ObjectIds.listedBy(component).stream())
                .filter(id -> id.startsWith("Service/"))
                .map(ObjectIds::name)
                .toList();
        for (MemberCluster member :
                federation.members.stream().limit(components.size()).toList()) {
            assertThat(member.view().list(ApiResource.PODS, namespace, null)).isNotEmpty();
            await().atMost(Fleet.PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(services)
                            .as(member.name())
                            .isNotEmpty()
                            .allMatch(service ->
                                    member
                                            .view()
                                            .list(SLICES, namespace, "kubernetes.io/service-name=" + service)
                                            .stream()
                                            .flatMap(slice ->
                                                    slice.path("endpoints").valueStream())
                                            .anyMatch(endpoint -> endpoint.at("/conditions/ready")
                                                    .asBoolean(true))));
        }
        System.out.printf(
                "%s: %d components, and %d Services with endpoints in each of their clusters%n",
                name, components.size(), services.size());
    }

    private void init(String namespace, String more) throws IOException {
        Files.deleteIfExists(file);
        List<String> command = new ArrayList<>(List.of(
                "init",
                folder.resolve("src").toString(),
                "--split",
                "--name=" + namespace + "/" + name,
                "--out=" + file));
        if (isChart) {
            command.add("--values=" + folder.resolve("values.yaml"));
        }
        StringWriter output = new StringWriter();
        assertThat(Main.run(new PrintWriter(output), new PrintWriter(output), command.toArray(String[]::new)))
                .as("%s", output)
                .isZero();
        Files.writeString(file, more, StandardOpenOption.APPEND);
    }

    private void publish(List<String> options) {
        federation.operator.run(
                Stream.concat(Stream.of("publish", "-f", file.toString(), "--wait", "--timeout=3m"), options.stream())
                        .toArray(String[]::new));
    }

    private String judge(String line) {
        return Shell.run(federation.ofHelm.kubeconfig(), "cd '" + folder + "'; " + line);
    }
}
