package io.qonnect.client.changes.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.client.rights.OperatorTasks;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceRendererTest {
    private static final String MOUNT = "volumes: [{name: v, persistentVolumeClaim: {claimName: files}}],";
    private static final String READS = "volumes: [{name: v, secret: {secretName: token}}],";

    @TempDir
    Path folder;

    private final SourceContext context = SourceContext.offline();

    private static String object(String apiVersion, String kind, String name, String body) {
        return "{apiVersion: %s, kind: %s, metadata: {name: %s}, %s}".formatted(apiVersion, kind, name, body);
    }

    private static String pod(String image, String more) {
        return "template: {metadata: {labels: {app: %1$s}}, spec: {%2$s containers: [{name: c, image: %1$s}]}}"
                .formatted(image, more);
    }

    private static String deployment(String name, String image, String more) {
        return object(
                "apps/v1",
                "Deployment",
                name,
                "spec: {selector: {matchLabels: {app: %s}}, %s}".formatted(image, pod(image, more)));
    }

    private static String job(String name, String mark, String image, String more) {
        return object(
                "batch/v1",
                "Job",
                name + ", annotations: {" + mark + "}",
                "spec: {" + pod(image, "restartPolicy: Never, " + more) + "}");
    }

    private static String rbac(String kind, String body) {
        return object("rbac.authorization.k8s.io/v1", kind, "setup", body);
    }

    private ReadResult<PreparedApplication> read(String spec, String... more) throws IOException {
        List<String> objects = new ArrayList<>(List.of(
                deployment("web", "web", READS),
                deployment("db", "db", MOUNT),
                object("v1", "Service", "front", "spec: {selector: {app: web}, ports: [{port: 80}]}"),
                object(
                        "networking.k8s.io/v1",
                        "Ingress",
                        "entry",
                        "spec: {defaultBackend: {service: {name: front, port: {number: 80}}}}"),
                object(
                        "v1",
                        "PersistentVolumeClaim",
                        "files",
                        "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}")));
        objects.addAll(List.of(more));
        Files.writeString(folder.resolve("objects.yaml"), "---\n" + String.join("\n---\n", objects));
        Files.writeString(
                folder.resolve("application.yaml"),
                "apiVersion: qonnect.io/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec: {" + spec + "}");
        return ApplicationFileReader.read(folder, context);
    }

    private List<String> components(String spec, String... more) throws IOException {
        return read(spec, more).orElseThrow().application().spec().components().stream()
                .map(component -> component.name()
                        + ObjectIds.listedBy(component).stream()
                                .map(ObjectIds::name)
                                .sorted()
                                .toList())
                .toList();
    }

    @Test
    void objectsFollowWhatTheyServe() throws IOException {
        assertThat(components(
                        "source: {manifests: ., split: true}",
                        deployment("web2", "web", ""),
                        job("backup", "", "tar", MOUNT),
                        job("report", "", "web", ""),
                        object("v1", "Secret", "token", "data: {}")))
                .containsExactly("db[backup, db, files]", "report[report]", "web[entry, front, token, web, web2]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"[Deployment/db]", "deployment/db", "{matchLabels: {app: db}}", "[PersistentVolumeClaim/files]"})
    void whatNobodySelectsStaysTogether(String selector) throws IOException {
        assertThat(components(
                        "source: {manifests: objects.yaml}, components: [{name: data, select: " + selector + "}]"))
                .containsExactly("data[db, files]", "shop[entry, front, web]");
    }

    @Test
    void aCustomResourceStaysWithTheReadersOfItsSecret() throws IOException {
        assertThat(components(
                        "source: {manifests: ., split: true}",
                        deployment("worker", "worker", READS),
                        object("cert-manager.io/v1", "Certificate", "tls", "spec: {secretName: token}")))
                .contains("web[entry, front, tls, web, worker]");
    }

    @Test
    void hooksStayTogetherBesideTheirImage() throws IOException {
        assertThat(components(
                        "source: {manifests: ., split: true}",
                        job("migrate", "helm.sh/hook: pre-upgrade", "web", ""),
                        job("seed", "helm.sh/hook: post-install", "db", ""),
                        job("test", "helm.sh/hook: test", "web", "")))
                .containsExactly("db[db, files]", "web[entry, front, migrate, seed, web]");
    }

    @Test
    void hooksAvoidAComponentInSeveralClusters() throws IOException {
        assertThat(components(
                        "source: {manifests: ., split: true}, components: [{name: web, spread: {clusters: 2}}, {name: db, data: {store: store}}]",
                        job("migrate", "helm.sh/hook: pre-upgrade", "web", "")))
                .contains("db[db, files, migrate]");
    }

    @Test
    void aHookThatMayCreateSecretsRunsBesideTheirReaders() throws IOException {
        PreparedApplication prepared = read(
                        "source: {manifests: ., split: true}",
                        job("setup", "helm.sh/hook: pre-install", "db", "serviceAccountName: setup,"),
                        object("v1", "ServiceAccount", "setup", ""),
                        rbac("Role", "rules: [{apiGroups: [''], resources: [secrets], verbs: [create]}]"),
                        rbac(
                                "RoleBinding",
                                "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: setup}, subjects: [{kind: ServiceAccount, name: setup}]"))
                .orElseThrow();
        assertThat(prepared.application().spec().component("web").orElseThrow().hookJobs())
                .hasSize(1);
        assertThat(prepared.remarks()).anyMatch(remark -> remark.contains("may create Secrets"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            source: {manifests: .}, components: [{name: a, select: [Deployment/dbs]}] | Write "Deployment/db"
            source: {manifests: .}, components: [{name: a, select: {matchLabels: {app: x}}}] | matches nothing
            source: {manifests: .}, components: [{name: a, select: []}] | matches nothing
            source: {manifests: .}, components: [{name: a, select: Deployment/db}, {name: b, select: Deployment/db}] | as the component a does
            source: {manifests: ., split: true}, components: [{name: database}] | makes the components db, web
            source: {manifests: gone} | a path that exists
            source: {manifests: ., values: {}} | values is not known
            source: {manifests: ., chart: .} | several things
            source: chart | nothing to render
            source: {chart: repo/shop} | version is missing
            source: {chart: repo/shop, version: ^1.2.0} | an exact version
            """)
    void refusesWithTheLine(String spec, String reason) throws IOException {
        assertThat(read(spec).sentences()).singleElement().asString().contains("application.yaml, line 4", reason);
    }

    @Test
    void serversRenderNothing() throws IOException {
        assertThat(read("source: {manifests: .}").isOk()).isTrue();
        assertThat(ApplicationReader.read(Files.readAllBytes(folder.resolve("application.yaml")))
                        .sentences())
                .singleElement()
                .asString()
                .contains("--dry-run=client -o yaml");
    }

    @Test
    void oneReadingFindsAllObstacles() throws IOException {
        assertThat(read(
                                "source: {manifests: .}, components: [{name: a, select: Job/gone}]",
                                deployment("host", "host", "hostPID: true,"),
                                rbac("ClusterRole", "rules: []"),
                                rbac("Role", "rules: [{apiGroups: [''], resources: [pods], verbs: [get, patch]}]"))
                        .problems())
                .extracting(Problem::code)
                .containsExactlyInAnyOrder(ErrorCodes.VALUE, ErrorCodes.POD_SECURITY, ErrorCodes.KIND_NOT_ALLOWED);
        SourceObjects objects = context.bundle().assembled().orElseThrow();
        OperatorTasks tasks = OperatorTasks.of(objects);
        assertThat(objects.kindsToExclude()).containsExactly("ClusterRole");
        assertThat(tasks.describe().orElseThrow()).endsWith("apply ClusterRole setup; and let the agent patch pods.");
        assertThat(ManifestObjects.in(tasks.yaml(Optional.empty()).getBytes(StandardCharsets.UTF_8))
                        .map(ObjectIds::of))
                .containsExactly(
                        "Namespace/shop",
                        "ClusterRole/setup",
                        "Role/qonnect-agent-for-shop.shop",
                        "RoleBinding/qonnect-agent-for-shop.shop");
    }

    @ParameterizedTest
    @CsvSource({"pre-upgrade, true", "post-upgrade, false"})
    void namesHooksOfOneStageThatKeepNoOrder(String stage, boolean named) throws IOException {
        List<String> remarks = read(
                        "source: {manifests: ., split: true}, components: [{name: web, select: Job/migrate}]",
                        job("backup", "helm.sh/hook: pre-upgrade", "tar", MOUNT),
                        job("migrate", "helm.sh/hook: " + stage, "web", ""))
                .orElseThrow()
                .remarks();
        assertThat(remarks)
                .filteredOn(remark -> remark.contains("do not wait for each other"))
                .hasSize(named ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"true, post-install, 1", "true, pre-install, 1", "true, pre-upgrade, 0", "false, post-install, 0"})
    void namesTheHooksThatAnAdoptionSkips(boolean adopt, String stage, int remarks) throws IOException {
        assertThat(read("source: {manifests: .}, adopt: " + adopt, job("seed", "helm.sh/hook: " + stage, "web", ""))
                        .orElseThrow()
                        .remarks())
                .filteredOn(remark -> remark.contains("Remove adopt"))
                .hasSize(remarks);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "args: [job, migrate]",
                "command: [sh, -c, 'kubectl wait job/migrate']",
                "env: [{name: DEPENDENCY_JOBS, value: 'seed,migrate'}]",
                "args: [job, $(NAME)], env: [{name: NAME, value: migrate}]"
            })
    void findsPodsThatWaitForAHook(String wait) throws IOException {
        assertThat(read(
                                "source: {manifests: .}",
                                job("migrate", "helm.sh/hook: post-install", "web", ""),
                                deployment("api", "api", "initContainers: [{name: wait, image: wait, " + wait + "}],"))
                        .orElseThrow()
                        .remarks())
                .anyMatch(remark -> remark.contains("runs again in each move"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAdoptedNamespaceKeepsItsPodSecurity(boolean adopt) throws IOException {
        Application application = read(
                        "source: {manifests: .}, adopt: " + adopt,
                        rbac("Role", "rules: [{apiGroups: [''], resources: [pods], verbs: [patch]}]"))
                .orElseThrow()
                .application();
        assertThat(OperatorTasks.of(application)
                        .yaml(Optional.of(application.spec()))
                        .contains("pod-security"))
                .isNotEqualTo(adopt);
    }
}
