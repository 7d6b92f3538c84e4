package io.qonnect.testbed.real;

import io.qonnect.testbed.TestbedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Kubernetes programs of a cluster with real nodes. */
public record KubernetesBinaries(
        Path etcd, Path apiServer, Path controllerManager, Path scheduler, Path kubelet, Path proxy, Path dns) {
    private static final List<String> NAMES = List.of(
            "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "coredns");

    /** Finds the programs on the PATH or where micromamba installed them in the user's cache. */
    static KubernetesBinaries find() {
        missing().ifPresent(problem -> {
            throw new TestbedException(problem);
        });
        List<Path> found =
                NAMES.stream().map(name -> findProgram(name).orElseThrow()).toList();
        return new KubernetesBinaries(
                found.get(0), found.get(1), found.get(2), found.get(3), found.get(4), found.get(5), found.get(6));
    }

    /** Returns a message that names the missing programs, with instructions; empty if no program is missing. */
    static Optional<String> missing() {
        String missing =
                NAMES.stream().filter(name -> findProgram(name).isEmpty()).collect(Collectors.joining(", "));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("Real nodes need " + missing + " on the PATH or in " + installed()
                        + ": micromamba create -y -p " + installed().getParent()
                        + " -c conda-forge kubernetes-server coredns etcd");
    }

    /** Finds a program by its name. */
    public static Optional<Path> findProgram(String name) {
        String path = System.getenv().getOrDefault("PATH", "");
        return Stream.concat(Pattern.compile(":").splitAsStream(path).map(Path::of), Stream.of(installed()))
                .map(folder -> folder.resolve(name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private static Path installed() {
        String cache = System.getenv("XDG_CACHE_HOME");
        Path folder =
                cache == null || cache.isBlank() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(cache);
        return folder.resolve("qonnect/conda/bin");
    }
}
