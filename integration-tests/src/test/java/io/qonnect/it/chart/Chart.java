package io.qonnect.it.chart;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.InstallCommand;
import com.marcnuri.helm.LintResult;
import com.marcnuri.helm.TemplateCommand;
import com.marcnuri.helm.UpgradeCommand;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A Helm chart of this repository. Helm errors are thrown as {@link IllegalStateException} with Helm's message. */
public record Chart(Path folder) {
    public static final Chart AGENT = new Chart(Path.of("../charts/qonnect-agent"));
    public static final Chart CONTROL = new Chart(Path.of("../charts/qonnect-control"));

    public static final Chart UMBRELLA = new Chart(Path.of("../charts/qonnect"));

    /** Returns a copy of the umbrella chart with its dependencies, as its package has them. */
    public static Chart assembleUmbrella(Path folder) throws IOException {
        Chart copy = UMBRELLA.copyTo(folder);
        AGENT.copyTo(copy.folder().resolve("charts"));
        CONTROL.copyTo(copy.folder().resolve("charts"));
        return copy;
    }

    private Chart copyTo(Path parent) throws IOException {
        Path target = parent.resolve(folder.getFileName());
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().matches(".*(\\.tgz|Chart\\.lock)"))
                    .toList()) {
                Path copy = target.resolve(folder.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        return new Chart(target);
    }

    LintResult lint() {
        return new Helm(folder).lint().strict().call();
    }

    /** Returns the objects that an installation would create. */
    public List<JsonNode> render(String release, String namespace, Map<String, String> values) {
        TemplateCommand command = new Helm(folder).template().withName(release).withNamespace(namespace);
        values.forEach(command::set);
        return StrictDocumentParser.readAll(command.call().getBytes(StandardCharsets.UTF_8)).orElseThrow().stream()
                .map(LocatedValue::value)
                .toList();
    }

    /** Installs the chart without waiting for its pods. */
    public void install(String release, String namespace, Path kubeconfig, Map<String, String> values) {
        InstallCommand command = new Helm(folder)
                .install()
                .withName(release)
                .withNamespace(namespace)
                .createNamespace()
                .withKubeConfig(kubeconfig);
        values.forEach(command::set);
        command.call();
    }

    /** Changes the given values and keeps the others. */
    public void upgrade(String release, String namespace, Path kubeconfig, Map<String, String> values) {
        UpgradeCommand command = new Helm(folder)
                .upgrade()
                .withName(release)
                .withNamespace(namespace)
                .reuseValues()
                .withKubeConfig(kubeconfig);
        values.forEach(command::set);
        command.call();
    }

    public static void uninstall(String release, String namespace, Path kubeconfig) {
        Helm.uninstall(release)
                .withNamespace(namespace)
                .withKubeConfig(kubeconfig)
                .call();
    }
}
