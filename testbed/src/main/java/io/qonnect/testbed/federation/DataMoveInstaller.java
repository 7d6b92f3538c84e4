package io.qonnect.testbed.federation;

import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.images.DataImages;
import io.qonnect.testbed.process.ParallelTaskRunner;
import io.qonnect.testbed.real.KubernetesBinaries;
import io.qonnect.testbed.real.LocalPathProvisioner;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds to clusters with real nodes what moves with data need: an object store, a provisioner and images. */
public final class DataMoveInstaller {
    private DataMoveInstaller() {}

    /** Returns the first missing program, with instructions; empty if there is none. */
    public static Optional<String> missing() {
        return Stream.of("restic", "weed").map(KubernetesBinaries::findProgram).allMatch(Optional::isPresent)
                ? DataImages.missing()
                : Optional.of("Moves with data need restic and SeaweedFS: micromamba install -y -p "
                        + ExternalToolProvider.userCache().resolve("conda")
                        + " -c conda-forge restic=0.18.1 seaweedfs");
    }

    /** Builds the images that are not in the cache, and returns their archives. Fails if a program is missing. */
    public static List<Path> buildImages(Distribution distribution, ProgressListener progress) {
        missing().ifPresent(problem -> {
            throw new TestbedException(problem);
        });
        String tag = RealClusterImages.build(distribution, progress).agent().tag();
        DataImages images = new DataImages(progress);
        return List.of(images.mover(distribution.home(), program("restic"), tag), images.postgres(), images.notes());
    }

    /** Starts the store and the provisioners, which end with the federation, and imports the images on every node. */
    static ObjectStore install(
            Federation federation, Path folder, Distribution distribution, ProgressListener progress) {
        List<Path> images = buildImages(distribution, progress);
        progress.step("starting the object store, and adding the storage class " + LocalPathProvisioner.CLASS);
        ObjectStore store = federation.closeAtEnd(
                ObjectStore.start(program("weed"), folder, federation.real().core()));
        ParallelTaskRunner.run(federation.clusterNames().stream()
                .<Runnable>map(name -> () -> {
                    RealCluster cluster = federation.real().cluster(name);
                    images.forEach(cluster::importImage);
                    federation.closeAtEnd(LocalPathProvisioner.start(cluster));
                })
                .toList());
        return store;
    }

    private static Path program(String name) {
        return KubernetesBinaries.findProgram(name).orElseThrow();
    }
}
