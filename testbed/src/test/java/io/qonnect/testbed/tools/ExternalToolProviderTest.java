package io.qonnect.testbed.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.testbed.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExternalToolProviderTest {
    @TempDir
    Path folder;

    private Path program(String file, String script) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, "#!/bin/sh\n" + script + "\n");
        assertThat(path.toFile().setExecutable(true)).isTrue();
        return path;
    }

    private ExternalToolProvider tools() {
        return new ExternalToolProvider(folder.resolve("cache"), new SearchPath(List.of(folder.resolve("bin"))));
    }

    @Test
    void usesInstalledEtcd() throws IOException {
        Path etcd = program("bin/etcd", "echo 'etcd Version: 3.4.23'");
        assertThat(tools().etcd(ProgressListener.SILENT)).isEqualTo(etcd);
    }

    @Test
    void ignoresOldInstalledEtcd() throws IOException {
        program("bin/etcd", "echo 'etcd Version: 3.3.25'");
        Path cached = program("cache/etcd-v3.6.16/etcd", "exit 1");
        assertThat(tools().etcd(ProgressListener.SILENT)).isEqualTo(cached);
    }

    @Test
    void explainsMissingGo() {
        assertThat(tools().missing())
                .hasValueSatisfying(reason -> assertThat(reason)
                        .contains("Go is needed once to build kubernetes v1.37.2")
                        .contains("install Go 1.27 or later"));
        assertThatThrownBy(() -> tools().kubernetes(ProgressListener.SILENT))
                .isInstanceOf(ToolsUnavailableException.class)
                .hasMessageContaining("install Go 1.27 or later (https://go.dev/dl)");
    }

    @Test
    void buildsOnceIntoCache() throws IOException {
        program("bin/go", "while [ \"$1\" != -o ]; do shift; done; test -f go.sum && printf x > $2 && chmod +x $2");
        List<String> steps = new ArrayList<>();
        Path etcd = tools().etcd(steps::add);
        assertThat(etcd).isEqualTo(folder.resolve("cache/etcd-v3.6.16/etcd")).isExecutable();
        assertThat(steps).first().asString().startsWith("building etcd v3.6.16 with Go");
        steps.clear();
        assertThat(tools().etcd(steps::add)).isEqualTo(etcd);
        assertThat(steps).isEmpty();
        assertThat(folder.resolve("cache"))
                .isDirectoryNotContaining(file -> file.toString().contains("-build-"));
    }

    @Test
    void reportsFailedBuild() throws IOException {
        program("bin/go", "echo no network; exit 1");
        assertThatThrownBy(() -> tools().etcd(ProgressListener.SILENT))
                .isInstanceOf(ToolsUnavailableException.class)
                .hasMessageContaining("etcd v3.6.16 could not be built")
                .hasMessageEndingWith("no network");
    }

    @Test
    void usesCompleteInstalledKubernetes() throws IOException {
        program("cache/kwok-v0.8.0/kwok", "exit 1");
        Path server = program("bin/kube-apiserver", "echo Kubernetes v1.34.3");
        program("bin/kube-controller-manager", "echo Kubernetes v1.34.3");
        Path etcd = program("bin/etcd", "echo 'etcd Version: 3.5.16'");
        assertThat(tools().hasKubernetes()).isFalse();

        program("bin/kube-scheduler", "echo Kubernetes v1.34.3");

        assertThat(tools().hasKubernetes()).isTrue();
        assertThat(tools().kubernetes(ProgressListener.SILENT).apiServer()).isEqualTo(server);
        assertThat(tools().kubernetes(ProgressListener.SILENT).etcd()).isEqualTo(etcd);
    }

    /**
     * Expects that Debian 12's etcd is used for the leads' leases, but not for a Kubernetes cluster, which needs a
     * newer version.
     */
    @Test
    void usesOldEtcdForLeadsOnly() throws IOException {
        Path old = program("bin/etcd", "echo 'etcd Version: 3.4.23'");
        program("cache/kwok-v0.8.0/kwok", "exit 1");
        for (String server : List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler")) {
            program("bin/" + server, "echo Kubernetes v1.34.3");
        }
        assertThat(tools().hasKubernetes()).isFalse();

        Path built = program("cache/etcd-v3.6.16/etcd", "exit 1");

        assertThat(tools().hasKubernetes()).isTrue();
        assertThat(tools().kubernetes(ProgressListener.SILENT).etcd()).isEqualTo(built);
        assertThat(tools().etcd(ProgressListener.SILENT)).isEqualTo(old);
    }

    @Test
    void parsesVersions() {
        assertThat(ProgramVersionRequirement.ETCD.isUsable("etcd Version: 3.6.16\nGit SHA: Not provided"))
                .isTrue();
        assertThat(ProgramVersionRequirement.ETCD.isUsable("etcd Version: 3.4.23"))
                .isTrue();
        assertThat(ProgramVersionRequirement.ETCD.isUsable("etcd Version: 3.3.27"))
                .isFalse();
        assertThat(ProgramVersionRequirement.ETCD_OF_KUBERNETES.isUsable("etcd Version: 3.5.7"))
                .isFalse();
        assertThat(ProgramVersionRequirement.ETCD_OF_KUBERNETES.isUsable("etcd Version: 3.5.16"))
                .isTrue();
        assertThat(ProgramVersionRequirement.ETCD_OF_KUBERNETES.isUsable("etcd Version: 3.6.0"))
                .isTrue();
        assertThat(ProgramVersionRequirement.ETCD.isUsable("nonsense")).isFalse();
        assertThat(ProgramVersionRequirement.KUBERNETES.isUsable("Kubernetes v1.34.3"))
                .isTrue();
        assertThat(ProgramVersionRequirement.KUBERNETES.isUsable("Kubernetes v1.26.9"))
                .isFalse();
        assertThat(ProgramVersionRequirement.KUBERNETES.isUsable("")).isFalse();
    }
}
