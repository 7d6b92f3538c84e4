package io.qonnect.testbed.tools;

import io.qonnect.testbed.ProgressListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Provides the servers that are not written in Java: etcd, the Kubernetes control plane and kwok. Programs on the PATH
 * are used if they are recent enough: etcd 3.4 or later (3.5.8 when it backs Kubernetes), and Kubernetes 1.27 or later.
 * Other programs are taken from the user's cache ({@code ${XDG_CACHE_HOME:-~/.cache}/qonnect/tools/<tool>-<version>/}),
 * and built there with Go if missing. If several JVMs request a program at once, only one JVM builds it.
 */
public final class ExternalToolProvider {
    private static final String NO_HELM = "helm is missing, which installs the charts:"
            + " micromamba create -p ~/.cache/qonnect/conda -c conda-forge kubernetes-server coredns kubernetes-helm,"
            + " or https://helm.sh/docs/intro/install";

    private final Path cache;
    private final SearchPath path;

    ExternalToolProvider(Path cache, SearchPath path) {
        this.cache = cache;
        this.path = path;
    }

    /** Returns an instance that uses the current user's PATH and cache. */
    public static ExternalToolProvider ofUser() {
        return new ExternalToolProvider(userCache().resolve("tools"), SearchPath.ofProcess());
    }

    /** Returns the cache folder: {@code ${XDG_CACHE_HOME:-~/.cache}/qonnect}. */
    public static Path userCache() {
        String xdg = System.getenv("XDG_CACHE_HOME");
        Path base = xdg == null || xdg.isBlank() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(xdg);
        return base.resolve("qonnect");
    }

    /** The programs of a control plane, with the etcd for its objects and the fake kubelets. */
    public record Kubernetes(Path etcd, Path apiServer, Path controllerManager, Path scheduler, Path kwok) {}

    /**
     * Returns the etcd executable for QONNECT's leader election, building it if necessary.
     *
     * @throws ToolsUnavailableException if the program is missing and cannot be built
     */
    public Path etcd(ProgressListener progress) {
        return etcd(ProgramVersionRequirement.ETCD, progress);
    }

    /**
     * Returns the executables of a Kubernetes control plane with fake kubelets, building them if necessary.
     *
     * @throws ToolsUnavailableException if programs are missing and cannot be built
     */
    public Kubernetes kubernetes(ProgressListener progress) {
        boolean installed = isKubernetesInstalled();
        return new Kubernetes(
                etcd(ProgramVersionRequirement.ETCD_OF_KUBERNETES, progress),
                kubernetes(installed, "kube-apiserver", progress),
                kubernetes(installed, "kube-controller-manager", progress),
                kubernetes(installed, "kube-scheduler", progress),
                program(GoTool.KWOK, "kwok", progress));
    }

    /**
     * Returns the HTTP server that replaces Bookinfo's components; linked statically, for images.
     *
     * @throws ToolsUnavailableException if the program is missing and cannot be built
     */
    public Path book(ProgressListener progress) {
        return program(GoTool.BOOK, "book", progress);
    }

    /**
     * Returns the reason why {@link #book}, the HTTP server for test images, is unavailable; empty if it exists or can
     * be built.
     */
    public Optional<String> missingBook() {
        return isCached(GoTool.BOOK) || path.find("go").isPresent()
                ? Optional.empty()
                : Optional.of(GoToolBuilder.noGo(GoTool.BOOK));
    }

    /** Returns a program that is on the PATH. */
    public Optional<Path> installed(String program) {
        return path.find(program);
    }

    /**
     * Returns the Helm program, from the PATH or from micromamba's folder in the cache.
     *
     * @throws ToolsUnavailableException if Helm is not installed
     */
    public Path helm() {
        return findHelm().orElseThrow(() -> new ToolsUnavailableException(NO_HELM));
    }

    private Optional<Path> findHelm() {
        return path.find("helm")
                .or(() -> Optional.of(cache.resolveSibling("conda/bin/helm")).filter(Files::isExecutable));
    }

    /** Returns the reason why {@link #helm} cannot find Helm; empty if Helm is installed. */
    public Optional<String> missingHelm() {
        return findHelm().isPresent() ? Optional.empty() : Optional.of(NO_HELM);
    }

    private Path etcd(ProgramVersionRequirement wanted, ProgressListener progress) {
        Optional<Path> installed = wanted.find(path, "etcd");
        return installed.isPresent() ? installed.get() : program(GoTool.ETCD, "etcd", progress);
    }

    /** Returns whether the etcd of the leader election can be started without building anything. */
    public boolean hasEtcd() {
        return hasEtcd(ProgramVersionRequirement.ETCD);
    }

    private boolean hasEtcd(ProgramVersionRequirement wanted) {
        return isCached(GoTool.ETCD) || wanted.find(path, "etcd").isPresent();
    }

    private Path kubernetes(boolean installed, String program, ProgressListener progress) {
        return installed ? path.find(program).orElseThrow() : program(GoTool.KUBERNETES, program, progress);
    }

    /**
     * Returns whether all programs of the control plane are installed. Installed programs are never mixed with programs
     * built by the testbed, so that all have the same version.
     */
    private boolean isKubernetesInstalled() {
        return GoTool.KUBERNETES.packages().keySet().stream()
                .allMatch(program ->
                        ProgramVersionRequirement.KUBERNETES.find(path, program).isPresent());
    }

    /** Returns whether real control planes can be started without building anything. */
    public boolean hasKubernetes() {
        return hasEtcd(ProgramVersionRequirement.ETCD_OF_KUBERNETES)
                && isCached(GoTool.KWOK)
                && (isCached(GoTool.KUBERNETES) || isKubernetesInstalled());
    }

    /** Returns why the servers are unavailable; empty if they exist or can be built. Builds nothing. */
    public Optional<String> missing() {
        return hasKubernetes() || path.find("go").isPresent()
                ? Optional.empty()
                : Optional.of(GoToolBuilder.noGo(GoTool.KUBERNETES));
    }

    private Path program(GoTool tool, String program, ProgressListener progress) {
        if (!isCached(tool)) {
            new GoToolBuilder(tool, cache, path).run(progress, () -> isCached(tool));
        }
        return cache.resolve(tool.folder()).resolve(program);
    }

    private boolean isCached(GoTool tool) {
        Path folder = cache.resolve(tool.folder());
        return tool.packages().keySet().stream().allMatch(program -> Files.isExecutable(folder.resolve(program)));
    }
}
