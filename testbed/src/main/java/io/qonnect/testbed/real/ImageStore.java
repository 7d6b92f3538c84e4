package io.qonnect.testbed.real;

import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.ReadinessWaiter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Unpacks images once for all nodes of a federation. The containerd of each node starts with hard links to the unpacked
 * files, so that each file takes disk space and page cache only once.
 */
final class ImageStore {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Shell script that imports an archive with a temporary containerd in its own mount namespace. */
    private static final String IMPORT = """
            set -e
            mount -t tmpfs tmpfs /run
            containerd --config "$0/containerd.toml" &
            until ctr version >/dev/null 2>&1; do kill -0 $!; sleep 0.1; done
            ctr --namespace=k8s.io images import "$1"
            kill $!
            wait $! || true
            touch "$0/done"
            """;

    /**
     * Shell script that clones a containerd folder. Databases are copied, as containerd changes them in place; all
     * other files are hard-linked, as they are only created and deleted.
     */
    private static final String COPY = """
            set -e
            cp -a --link "$0/containerd" "$1.new"
            find "$1.new" -name '*.db' | while read -r database; do
              cp -a "$database" "$database.own"
              mv "$database.own" "$database"
            done
            mv "$1.new" "$1"
            """;

    private final SimulatedMachine machine;
    private final Path folder;
    private final Map<List<Path>, Path> stores = new HashMap<>();

    /**
     * Creates an empty store.
     *
     * @param machine machine on which images are unpacked
     * @param folder folder on the same file system as the nodes' folders, so that hard links work
     */
    ImageStore(SimulatedMachine machine, Path folder) {
        this.machine = machine;
        this.folder = folder;
    }

    /** Creates the folder of a node's containerd with the images of the given archives. */
    void copy(List<Path> archives, Path target) {
        if (!archives.isEmpty()) {
            copy(store(archives), target);
        }
    }

    private static void copy(Path store, Path target) {
        SystemCommandRunner.run("sh", "-c", COPY, store.toString(), target.toString());
    }

    /**
     * Returns a store with the images of the given archives. A missing store is built recursively: the store for all
     * archives but the last is cloned, and the last archive is imported into the clone.
     */
    private synchronized Path store(List<Path> archives) {
        Path known = stores.get(archives);
        if (known != null) {
            return known;
        }
        List<Path> before = archives.subList(0, archives.size() - 1);
        Path begin = before.isEmpty() ? null : store(before);
        Path store = Folders.create(folder.resolve("images-" + (stores.size() + 1)));
        if (begin != null) {
            copy(begin, store.resolve("containerd"));
        }
        ConfigFiles.write(store.resolve("containerd.toml"), NodeConfigFiles.containerd(store));
        Path last = archives.getLast().toAbsolutePath();
        List<String> command = List.of("unshare", "--mount", "sh", "-c", IMPORT, store.toString(), last.toString());
        ChildProcess proc = ChildProcess.start(machine.inside(new ChildProcessSpec(
                "import-" + last.getFileName(), command, Map.of(), store.resolve("import.log"), false)));
        ReadinessWaiter.await(proc, TIMEOUT, () -> Files.exists(store.resolve("done")));
        stores.put(new ArrayList<>(archives), store);
        return store;
    }
}
