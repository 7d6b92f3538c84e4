package io.qonnect.cli.command.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.kb.application.manifest.SecretValueRedactor;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the inputs of {@code publish}: application documents with any file name, and plain manifests. */
class PublishInputOptionsTest {
    private static final String APPLICATION = """
        apiVersion: qonnect.io/v1alpha1
        kind: Application
        metadata: {name: mini}
        spec: {components: [{name: web, manifestFiles: [web.yaml]}]}
        """;
    private static final String DEPLOYMENT = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: web, image: "nginx:1.29"}]}
        """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @ValueSource(strings = {"application.yaml", "application.yml", "application.json", "hello.yaml"})
    void findsApplicationInFolderByContent(String name) throws IOException {
        write("web.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}");
        write("values.yaml", "replicas: 2");
        write(name, APPLICATION);
        assertThat(run("-f", folder.toString(), "-o", "name"))
                .as(err.toString())
                .isZero();
        assertThat(out.toString()).isEqualTo("application/mini/mini\n");
    }

    @Test
    void refusesFolderWithSeveralApplications() throws IOException {
        write("a.yaml", APPLICATION);
        write("b.yml", APPLICATION);
        assertThat(run("-f", folder.toString())).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString())
                .contains("./qonnect publish -f " + folder.resolve("a.yaml") + " --dry-run=client\n")
                .contains("./qonnect publish -f " + folder.resolve("b.yml") + " --dry-run=client\n");
    }

    /** The command that the error message suggests must succeed when the user runs it. */
    @ParameterizedTest
    @ValueSource(strings = {"shop/web.yaml", "shop"})
    void suggestsNameForPlainManifests(String given) throws IOException {
        Files.createDirectory(folder.resolve("shop"));
        write("shop/web.yaml", DEPLOYMENT);
        assertThat(run("-f", folder.resolve(given).toString())).isEqualTo(ExitCode.REFUSED);
        String cure = err.toString().lines().reduce((first, last) -> last).orElseThrow();
        assertThat(cure).startsWith("To make an application of it, name it: ./qonnect publish -f ");
        assertThat(runLine(cure.substring(cure.indexOf("publish -f ")))).isZero();
    }

    @ParameterizedTest
    @CsvSource({"publish, --dry-run=client --output=yaml", "publish, --dry-run=server", "diff, shop 7"})
    void correctionPublishesNoMoreThanTheRefusedCommand(String command, String rest) throws IOException {
        write(
                "web.yaml",
                DEPLOYMENT
                        + "---\n{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: web}}");
        String start = command + " -f " + path("web.yaml") + " --name shop ";
        String end = rest + " --bootstrap-servers 127.0.0.1:1";

        assertThat(runLine(start + end)).isNotZero();

        assertThat(err.toString()).endsWith("./qonnect " + start + "--without ClusterRole " + end + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "--data store=keys --data maxPause=soon, --data",
        "--data stor=keys, --data",
        "--renew db, names no generated value",
        "--keep-from missing.yaml, missing.yaml",
        "-f - --keep-from -, standard input"
    })
    void namesTheOptionThatIsWrong(String options, String named) throws IOException {
        write("web.yaml", DEPLOYMENT);

        assertThat(runLine("publish --dry-run=client --name shop -f " + path("web.yaml") + " " + options))
                .isNotZero();

        assertThat(err.toString()).contains(named);
    }

    @Test
    void adoptsExistingObjects() throws IOException {
        write("web.yaml", DEPLOYMENT);
        write("mini.yaml", APPLICATION);
        assertThat(run("-f", path("mini.yaml"), "-o", "json")).isZero();
        assertThat(out.toString()).doesNotContain("adopt");
        assertThat(run("-f", path("mini.yaml"), "--adopt", "-o", "json")).isZero();
        assertThat(out.toString()).contains("\"adopt\":true");
        assertThat(err.toString()).contains("publish -f " + path("mini.yaml") + " --adopt");
    }

    @Test
    void buildsApplicationWithTierAndWeights() throws IOException {
        write("web.yaml", DEPLOYMENT);
        write("config.json", "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"web\"}}");
        String[] options = "--name shop --tier fog,edge --weight energy=1 -o yaml".split(" ");
        List<String> args = new ArrayList<>(List.of("-f", path("web.yaml"), "-f", path("config.json")));
        args.addAll(List.of(options));
        assertThat(run(args.toArray(String[]::new))).as(err.toString()).isZero();
        assertThat(out.toString()).startsWith("""
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata:
              name: shop
              namespace: shop
            spec:
              qos:
                weights:
                  energy: 1.0
              components:
              - name: shop
                tier:
                - fog
                - edge
                manifests:
                - apiVersion: apps/v1
                  kind: Deployment
            """).contains("kind: ConfigMap");
        assertThat(err.toString())
                .endsWith("Next: ./qonnect publish -f " + path("web.yaml") + " -f " + path("config.json")
                        + " --name shop --tier fog,edge --weight energy=1 --wait\n");
    }

    /** A user must be able to save, edit and publish the document that {@code publish} prints. */
    @Test
    void publishesItsOwnOutput() throws IOException {
        write("web.yaml", DEPLOYMENT);
        run("-f", path("web.yaml"), "--name", "team/shop", "-o", "yaml");
        write("made/application.yaml", out.toString());
        assertThat(run("-f", path("made"), "-o", "name")).as(err.toString()).isZero();
        assertThat(out.toString()).endsWith("application/team/shop\n");
    }

    @Test
    void leavesOutFilesWithoutObjects() throws IOException {
        write("web.yaml", DEPLOYMENT);
        write("values.yaml", "replicas: 2");
        write(".hidden.yaml", "kind: Secret");
        write("below/other.yaml", "kind: Secret");
        assertThat(run("-f", folder.toString(), "--name", "shop"))
                .as(err.toString())
                .isZero();
        assertThat(err.toString()).startsWith(path("values.yaml") + " is left out, as it has neither a kind");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --name shop --tier moon     | 1 | --tier is "moon"; it must be
        --name default              | 1 | --name is "default"; the namespaces default,
        --name Shop                 | 2 | must be a DNS label
        --name shop --weight fame=1 | 1 | Objective is "fame"
        --name shop --set a=b       | 2 | --values and --set are for charts
        --tier edge                 | 2 | To make an application of it, name it: ./qonnect publish -f
        """)
    void namesOptionsInProblems(String options, int code, String expected) throws IOException {
        write("web.yaml", DEPLOYMENT);
        List<String> args = new ArrayList<>(List.of("-f", path("web.yaml")));
        args.addAll(List.of(options.split(" ")));
        assertThat(run(args.toArray(String[]::new))).as(err.toString()).isEqualTo(code);
        assertThat(err.toString()).contains(expected);
    }

    /** kubectl renders a Kustomization only if its file has a standard name such as {@code kustomization.yaml}. */
    @ParameterizedTest
    @ValueSource(strings = {"", "--name shop"})
    void refusesKustomizationWithOtherFileName(String options) throws IOException {
        write("prod.yaml", "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources: [web.yaml]\n");
        List<String> args = new ArrayList<>(List.of("-f", path("prod.yaml")));
        args.addAll(options.isEmpty() ? List.of() : List.of(options.split(" ")));
        assertThat(run(args.toArray(String[]::new))).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString().lines().skip(1))
                .containsExactly(
                        path("prod.yaml") + ": the document is a Kustomization; kubectl renders one that is"
                                + " called kustomization.yaml. Rename it, and publish its folder.",
                        "Error code: NO_MANIFEST");
    }

    @Test
    void explainsEmptyFolder() throws IOException {
        write("readme.txt", "nothing");
        assertThat(run("-f", folder.toString())).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).startsWith(folder + " has nothing to publish, or cannot be read.");
    }

    /**
     * Users usually cannot change the charts that they install, so the error must suggest {@code --without} for a
     * forbidden kind.
     */
    @Test
    void suggestsLeavingOutForbiddenKinds() throws IOException {
        write(
                "web.yaml",
                DEPLOYMENT + "---\napiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\n"
                        + "metadata: {name: all}\n");
        assertThat(run("-f", path("web.yaml"), "--name", "shop")).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).contains("web.yaml, line 11, column 1: kind is \"ClusterRole\"; ");
        String cure = err.toString().lines().reduce((first, last) -> last).orElseThrow();
        assertThat(cure).endsWith(" --name shop --without ClusterRole --dry-run=client");
        assertThat(runLine(cure.substring(cure.indexOf("publish -f ")))).isZero();
        assertThat(err.toString()).contains("an operator must apply ClusterRole all.");
    }

    @Test
    void refusesApplicationAmongManifests() throws IOException {
        write("web.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}");
        write("application.yaml", APPLICATION);
        assertThat(run("-f", folder.toString(), "--name", "shop")).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString())
                .contains("application.yaml: the document is an application already", "without --name");
    }

    @Test
    void namesFileOfWrongManifest() throws IOException {
        write("role.yaml", "apiVersion: v1\nkind: Node\nmetadata: {name: web}\n");
        assertThat(run("-f", path("role.yaml"), "-f", path("gone.yaml"), "--name", "shop"))
                .isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString())
                .contains(path("role.yaml") + ", line 2, column 1: ")
                .contains(path("gone.yaml") + ": the document is not there");
    }

    private int run(String... args) {
        List<String> all = new ArrayList<>(List.of("publish", "--dry-run=client"));
        all.addAll(List.of(args));
        return Main.run(new PrintWriter(out), new PrintWriter(err), all.toArray(String[]::new));
    }

    private int runLine(String line) {
        return Main.run(new PrintWriter(out), new PrintWriter(err), line.split(" "));
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @Test
    void acceptsExampleOfExternalSecrets() {
        assertThat(run("-f", "../examples/external-secrets", "-o", "json"))
                .as(err.toString())
                .isZero();
        assertThat(out.toString()).contains("\"kind\":\"ExternalSecret\"").doesNotContain("\"kind\":\"Secret\"");
    }

    @Test
    void suggestsCommandWithoutValuesOfSecrets() {
        ChartOptions options = new ChartOptions();
        options.settings.add("replicas=2,password=hunter22");
        var secret = Json.mapper().createObjectNode().put("kind", "Secret");
        secret.putObject("stringData").put("url", "postgres://shop:hunter22@db");

        assertThat(String.join(" ", options.toArguments(SecretValueRedactor.of(List.of(secret)))))
                .contains("replicas=2", "password=", "\"${SET_PASSWORD:?}\"")
                .doesNotContain("hunter22");
    }

    @Test
    void refusesFlagsOfHelmWithoutChart() throws IOException {
        write("web.yaml", DEPLOYMENT);

        assertThat(run("-f", path("web.yaml"), "--name", "web", "--kube-version", "1.33"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("--kube-version and --api-versions are for charts");
    }
}
