package io.qonnect.testbed.real;

import io.qonnect.testbed.process.Folders;
import java.nio.file.Path;

/**
 * The disk of one node for the volumes of {@link LocalPathProvisioner}. The kubelet does not watch this disk, so writes
 * fail when it is full, and no pod is evicted.
 */
public final class LocalPathDisk {
    /** Mount point of the disk on the node. */
    static final String FOLDER = "/var/lib/local-path";

    /** Shell script that mounts the disk, if the node with the folder {@code $0} has one. */
    static final String MOUNT = """
            if [ -e "$0/hardware/volumes.img" ] && ! mountpoint -q %1$s; then
              mkdir -p %1$s
              mount -o loop,discard "$0/hardware/volumes.img" %1$s
            fi
            """.formatted(FOLDER);

    private static final String CREATE = """
            set -e
            if [ ! -e "$0/hardware/volumes.img" ]; then
              truncate --size=8G "$0/hardware/volumes.new"
              mkfs.ext4 -q -m 0 -E lazy_journal_init=1 "$0/hardware/volumes.new"
              mv "$0/hardware/volumes.new" "$0/hardware/volumes.img"
            fi
            """;

    /** Shell script that takes all free blocks, in ever smaller pieces. */
    private static final String FILL = """
            mkdir -p "$0"
            for size in 1G 64M 4M 256K 4K; do
              while file=$(mktemp -p "$0") && fallocate -l $size "$file"; do :; done
            done
            """;

    private final RealNode node;
    private final Path nodeFolder;

    LocalPathDisk(RealNode node, Path nodeFolder) {
        this.node = node;
        this.nodeFolder = nodeFolder;
    }

    /** Creates the disk as a sparse file unless it exists, and mounts it. */
    void attach() {
        node.runWithMounts("sh", "-c", CREATE + MOUNT, nodeFolder.toString());
    }

    /** Takes all free space of the disk. */
    public void fill() {
        node.runWithMounts("sh", "-c", FILL, FOLDER + "/filler");
    }

    /** Frees the space that {@link #fill} has taken. */
    public void free() {
        Folders.delete(folderOf("filler"));
    }

    /** Returns the path by which this machine reaches the folder of a PersistentVolume, while the node runs. */
    public Path folderOf(String volume) {
        return node.fromHost(FOLDER + "/" + volume);
    }
}
