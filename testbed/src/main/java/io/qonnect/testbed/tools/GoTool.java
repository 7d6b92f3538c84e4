package io.qonnect.testbed.tools;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Programs that are built together from one Go module.
 *
 * @param name name of the tool
 * @param version version in the {@code go.mod}
 * @param module resource folder with the {@code go.mod}
 * @param packages Go packages by program name, in build order
 * @param linkFlags flags for the linker
 */
record GoTool(String name, String version, String module, Map<String, String> packages, String linkFlags) {
    private static final String STRIPPED = "-s -w";
    private static final String KUBERNETES_VERSION = "1.37.2";

    static final GoTool ETCD =
            new GoTool("etcd", "v3.6.16", "etcd", Map.of("etcd", "go.etcd.io/etcd/server/v3"), STRIPPED);

    /**
     * The Kubernetes control plane. The link flags set its version; without them, clients reject the server's version
     * string.
     */
    static final GoTool KUBERNETES = new GoTool(
            "kubernetes",
            "v" + KUBERNETES_VERSION,
            "kubernetes",
            Map.of(
                    "kube-apiserver", "k8s.io/kubernetes/cmd/kube-apiserver",
                    "kube-controller-manager", "k8s.io/kubernetes/cmd/kube-controller-manager",
                    "kube-scheduler", "k8s.io/kubernetes/cmd/kube-scheduler"),
            STRIPPED
                    + variable("gitVersion", "v" + KUBERNETES_VERSION)
                    + variable("gitMajor", "1")
                    + variable("gitMinor", "37"));

    /**
     * kwok is built from the Kubernetes module to reuse its compiled libraries, which takes 20 s instead of minutes.
     */
    static final GoTool KWOK =
            new GoTool("kwok", "v0.8.0", "kubernetes", Map.of("kwok", "sigs.k8s.io/kwok/cmd/kwok"), STRIPPED);

    /**
     * The testbed's own HTTP server for test images, which needs only Go's standard library. Its version is a checksum
     * of the source.
     */
    static final GoTool BOOK =
            new GoTool("book", GoSourceHasher.version("book/main.go"), "book", Map.of("book", "."), STRIPPED);

    GoTool {
        packages = new TreeMap<>(packages);
    }

    /**
     * Returns whether this is the testbed's own program, which has no dependencies and is linked statically for images.
     */
    boolean isOwn() {
        return module.equals("book");
    }

    /** Returns the names of the module's files in the resources. */
    List<String> files() {
        return isOwn() ? List.of("go.mod", "main.go") : List.of("go.mod", "go.sum", "tools.go");
    }

    /** Returns the name of the tool's folder in the cache. */
    String folder() {
        return name + "-" + version;
    }

    private static String variable(String name, String value) {
        return " -X k8s.io/component-base/version." + name + "=" + value;
    }
}
