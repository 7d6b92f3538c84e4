package io.qonnect.client.changes.input.rendering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.helm.Chart;
import io.qonnect.client.changes.input.helm.HelmCapabilities;
import io.qonnect.client.changes.input.helm.HelmTargetCluster;
import io.qonnect.client.changes.input.kustomize.KustomizationRenderer;
import io.qonnect.kb.name.AppKey;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Uses small scripts in place of helm and kubectl. */
@DisabledOnOs(OS.WINDOWS)
class RenderedManifestsTest {
    private static final AppKey SHOP = AppKey.parse("team/shop");
    private static final HelmCapabilities NONE = new HelmCapabilities(null, Set.of());
    private static final HelmTargetCluster NOWHERE = new HelmTargetCluster(NONE, NONE, List.of());

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Test
    void namesTemplatesOfChart() throws IOException {
        InstalledProgram helm = program("""
            cat <<'END'
            ---
            # Source: web/templates/service.yaml
            kind: Service
            ---
            # Source: web/templates/all.yaml
            kind: ConfigMap
            ---
            # Source: web/templates/all.yaml
            kind: Secret
            END
            """);
        RenderedManifests rendering = new Chart(folder, List.of(), List.of(), NOWHERE).render(helm, SHOP);
        assertThat(rendering.files())
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "web/templates/service.yaml",
                        "kind: Service\n",
                        "web/templates/all.yaml",
                        "kind: ConfigMap\n---\nkind: Secret\n"));
    }

    /** A template that is switched off leaves its comments, as the disruption budget of ingress-nginx does. */
    @Test
    void leavesOutTemplatesWithoutContent() throws IOException {
        InstalledProgram helm = program("""
                cat <<'END'
                ---
                # Source: web/templates/budget.yaml
                # A budget is made only for several replicas.

                  # See values.yaml.
                ---
                ---
                # Source: web/templates/all.yaml
                # Settings follow.
                ---
                # Source: web/templates/all.yaml
                kind: ConfigMap
                END
                """);

        RenderedManifests rendering = new Chart(folder, List.of(), List.of(), NOWHERE).render(helm, SHOP);

        assertThat(rendering.files()).containsExactly(Map.entry("web/templates/all.yaml", "kind: ConfigMap\n"));
    }

    /**
     * Helm installs the custom resource definitions in {@code crds} separately from the templates. They must be left
     * out, because applications cannot contain cluster-scoped objects.
     */
    @Test
    void leavesOutCustomResourceDefinitions() throws IOException {
        InstalledProgram helm = program("""
            cat <<'END'
            ---
            # Source: web/charts/db/crds/all.yaml
            kind: CustomResourceDefinition
            ---
            # Source: web/templates/crds/service.yaml
            kind: Service
            END
            """);
        RenderedManifests rendering = new Chart(folder, List.of(), List.of(), NOWHERE).render(helm, SHOP);
        assertThat(rendering.files()).containsOnlyKeys("web/templates/crds/service.yaml");
        assertThat(rendering.definitions()).singleElement().asString().contains("CustomResourceDefinition");
    }

    /** A password that changes with each rendering would lock an application out of its data. */
    @Test
    void findsGeneratedValues() throws IOException {
        InstalledProgram helm = program("""
            printf -- '---\\n# Source: web/templates/service.yaml\\nkind: Service\\n'
            printf -- '---\\n# Source: web/templates/secret.yaml\\n{kind: Secret, metadata: {name: db}, stringData: {password: p%s}}\\n' "$(mktemp -u)"
            """);
        assertThat(new Chart(folder, List.of(), List.of(), NOWHERE)
                        .render(helm, SHOP)
                        .generated())
                .extracting(GeneratedValue::place)
                .containsExactly("Secret/db/password");
    }

    /** The arguments are not interpreted by a shell. */
    @Test
    void passesArgumentsUnchanged() throws IOException {
        InstalledProgram helm = program("for one in \"$@\"; do printf '<%s>\\n' \"$one\"; done");
        RenderedManifests rendering = new Chart(
                        folder, List.of(Path.of("my values.yaml")), List.of("a=$(id);b", "-x=y"), NOWHERE)
                .render(helm, SHOP);
        assertThat(rendering.files().values())
                .containsExactly("<template>\n"
                        + "<--skip-tests>\n<--include-crds>\n"
                        + "<--namespace>\n"
                        + "<team>\n"
                        + "<--values>\n"
                        + "<my values.yaml>\n"
                        + "<--set>\n"
                        + "<a=$(id);b>\n"
                        + "<--set>\n"
                        + "<-x=y>\n"
                        + "<-->\n"
                        + "<shop>\n"
                        + "<" + folder + ">\n");
    }

    @Test
    void passesOnWarnings() throws IOException {
        RenderedManifests rendering =
                KustomizationRenderer.render(program("echo careful >&2; echo 'kind: Service'"), folder);
        assertThat(rendering.remarks()).containsExactly("careful");
        assertThat(rendering.files()).containsEntry(folder + ", rendered", "kind: Service\n");
    }

    @Test
    void passesOnErrors() throws IOException {
        InstalledProgram kubectl = program("echo no such resource >&2; exit 1");
        assertThatThrownBy(() -> KustomizationRenderer.render(kubectl, folder))
                .isInstanceOfSatisfying(RequestFailed.class, refused -> {
                    assertThat(refused.kind()).isEqualTo(RequestFailed.Kind.Refused);
                    assertThat(refused.sentences())
                            .containsExactly(
                                    kubectl.name() + " cannot render the Kustomization " + folder + ":",
                                    "no such resource");
                });
    }

    @Test
    void reportsMissingProgram() {
        InstalledProgram helm = new InstalledProgram("no-such-helm", "https://example.org/install");
        assertThatThrownBy(() -> new Chart(Path.of("web"), List.of(), List.of(), NOWHERE).render(helm, SHOP))
                .isInstanceOfSatisfying(RequestFailed.class, refused -> {
                    assertThat(refused.kind()).isEqualTo(RequestFailed.Kind.NotAccepted);
                    assertThat(refused.sentences())
                            .containsExactly("This command needs no-such-helm, which cannot be started: No such file or"
                                    + " directory. Install it: https://example.org/install");
                });
    }

    /** Uses the installed Helm, to verify its real arguments and output. */
    @Test
    void rendersChartWithInstalledHelm() throws IOException {
        assumeThat(Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(folder -> Path.of(folder, "helm")))
                .anyMatch(Files::isExecutable);
        Path chart = Files.createDirectories(folder.resolve("web chart"));
        Files.createDirectory(chart.resolve("templates"));
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: web, version: 1.0.0}");
        Files.writeString(chart.resolve("values.yaml"), "{who: nobody, what: nothing}");
        Files.writeString(chart.resolve("templates/all.yaml"), """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: "{{ .Release.Name }}", namespace: "{{ .Release.Namespace }}"}
            data: {who: "{{ .Values.who }}", what: "{{ .Values.what }}"}
            """);
        Path values = Files.writeString(folder.resolve("my values.yaml"), "{who: file, what: file}");
        InstalledProgram helm = new InstalledProgram("helm", "");
        RenderedManifests rendering =
                new Chart(chart, List.of(values), List.of("what=a b"), NOWHERE).render(helm, SHOP);
        assertThat(rendering.files()).containsOnlyKeys("web/templates/all.yaml");
        assertThat(rendering.files().values())
                .singleElement()
                .asString()
                .contains("{name: \"shop\", namespace: \"team\"}", "{who: \"file\", what: \"a b\"}");
    }

    private InstalledProgram program(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("program"), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return new InstalledProgram(file.toString(), "");
    }
}
