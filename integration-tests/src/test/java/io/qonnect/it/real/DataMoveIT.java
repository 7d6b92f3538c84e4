package io.qonnect.it.real;

import static io.qonnect.it.real.DataFederation.CLOUD;
import static io.qonnect.it.real.DataFederation.EDGE;
import static io.qonnect.it.real.DataFederation.FOG;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.data.CompletedTransfer;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.FailedTransfer;
import io.qonnect.kb.data.Transfer;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves real databases between clusters while a client writes to them. */
@NeedsRealNodes
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DataMoveIT {
    /** The homes of a database in turn. The last three moves meet the old claims of an earlier stay. */
    private static final List<String> HOMES = List.of(FOG, EDGE, CLOUD, FOG, EDGE, CLOUD);

    private static final List<String> PLANTED = List.of("", "planted", "planted/empty", "planted/tool", "planted/link");

    private final DataFederation federation = DataFederation.start(1);
    private final RealFederation real = federation.real();

    DataMoveIT() throws IOException {}

    @AfterAll
    void end() {
        federation.close();
    }

    @Test
    void postgresMovesFiveTimes() throws IOException {
        moveFiveTimes("postgres", new PostgresDatabase(), 200, 4321);
    }

    @Test
    void sqliteMovesFiveTimes() throws IOException {
        moveFiveTimes("sqlite", new SqliteDatabase(), 50, SqliteDatabase.USER);
    }

    private void moveFiveTimes(String name, Database database, int megabytes, int plantedOwner) throws IOException {
        try (DataApplication app = new DataApplication(federation, name, database)) {
            app.startIn(HOMES.get(0), megabytes);
            plantFiles(app.volume(HOMES.get(0)), plantedOwner);
            for (int move = 1; move < HOMES.size(); move++) {
                move(app, name, HOMES.get(move - 1), HOMES.get(move), move % 2 == 0);
            }
            assertThat(app.pods().containers()).hasSameSizeAs(HOMES);
            assertThat(app.decisions())
                    .allMatch(decision ->
                            DataApplication.statusIn(decision).failures().isEmpty());

            app.delete();
            HOMES.forEach(cluster -> awaitNothingLeft(app, name, cluster));
        }
    }

    private void move(DataApplication app, String name, String source, String destination, boolean byDrain)
            throws IOException {
        Map<String, String> before = ownersAndModes(app.volume(source));
        long begun = System.nanoTime();
        int written = app.client().count();
        DataStatus status;
        try {
            if (byDrain) {
                app.drain(source, destination);
            } else {
                app.allowOnly(destination);
            }
            status = app.awaitSettledIn(destination);
        } finally {
            if (byDrain) {
                real.run("uncordon", source);
            }
        }
        app.assertIntact();
        print(name, Objects.requireNonNull(status.lastMove()), app.client(), begun, written);
        assertThat(app.pods().awaitReady().cluster()).isEqualTo(destination);
        app.assertSound();

        // a running database creates and deletes files, so those that both folders have are compared
        Map<String, String> after = ownersAndModes(app.volume(destination));
        after.keySet().retainAll(before.keySet());
        before.keySet().retainAll(after.keySet());
        assertThat(after).isEqualTo(before).containsKeys(PLANTED.toArray(String[]::new));
    }

    private static void print(String name, CompletedTransfer move, RecordingClient client, long begun, int written) {
        Duration pause = client.longestPauseSince(begun);
        double secondsServed =
                Duration.ofNanos(System.nanoTime() - begun).minus(pause).toMillis() / 1000.0;
        System.out.printf(
                Locale.ROOT,
                "[pause] %s, %s to %s, %d MB: client %.1f s, lead %d s, predicted %d s; whole move %d s;"
                        + " %.0f writes/s, %d acknowledged, 0 lost; load %.1f on %d cores%n",
                name,
                move.source(),
                move.destination(),
                move.bytes() / 1_000_000,
                pause.toMillis() / 1000.0,
                move.pauseSeconds(),
                move.predictedPauseSeconds(),
                move.seconds(),
                (client.count() - written) / secondsServed,
                client.count(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                Runtime.getRuntime().availableProcessors());
    }

    /** Adds files whose owners and modes no database would set again when it starts. */
    private static void plantFiles(Path volume, int owner) throws IOException {
        Path folder = Files.createDirectory(volume.resolve("planted"));
        Path empty = Files.createDirectory(folder.resolve("empty"));
        Path tool = Files.writeString(folder.resolve("tool"), "#!/bin/sh\n");
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("tool"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-x---"));
        Files.setPosixFilePermissions(empty, PosixFilePermissions.fromString("rwx-wx--x"));
        Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("r-xr-----"));
        for (Path file : List.of(folder, empty, tool, link)) {
            Files.setAttribute(file, "unix:uid", owner, LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(file, "unix:gid", owner, LinkOption.NOFOLLOW_LINKS);
        }
    }

    private static Map<String, String> ownersAndModes(Path volume) throws IOException {
        Map<String, String> found = new TreeMap<>();
        addOwnersAndModes(volume, volume, found);
        return found;
    }

    private static void addOwnersAndModes(Path volume, Path file, Map<String, String> found) throws IOException {
        try {
            Map<String, Object> attributes = Files.readAttributes(file, "unix:uid,gid,mode", LinkOption.NOFOLLOW_LINKS);
            found.put(
                    volume.relativize(file).toString(),
                    attributes.get("uid") + ":" + attributes.get("gid") + " "
                            + Integer.toOctalString((Integer) Objects.requireNonNull(attributes.get("mode"))));
            if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                try (Stream<Path> children = Files.list(file)) {
                    for (Path child : children.toList()) {
                        addOwnersAndModes(volume, child, found);
                    }
                }
            }
        } catch (NoSuchFileException deletedByDatabase) {
            found.remove(volume.relativize(file).toString());
        }
    }

    private void awaitNothingLeft(DataApplication app, String namespace, String cluster) {
        List<ApiResource> kinds = List.of(
                BusyboxApplication.CLAIMS,
                BusyboxApplication.JOBS,
                ApiResource.PODS,
                ApiResource.CONFIG_MAPS,
                new ApiResource("v1", "secrets"),
                new ApiResource("networking.k8s.io/v1", "networkpolicies"));
        real.awaitAsserted(() -> {
            assertThat(kinds.stream()
                            .flatMap(kind -> app.objects(cluster, kind).stream()
                                    .map(object -> kind.plural() + "/"
                                            + object.at("/metadata/name").asText())))
                    .as("the objects in " + cluster)
                    .isSubsetOf("configmaps/kube-root-ca.crt");
            assertThat(real.federation().member(cluster).view().list(DataFederation.VOLUMES, null, null))
                    .noneMatch(volume ->
                            volume.at("/spec/claimRef/namespace").asText().equals(namespace));
        });
    }

    @ParameterizedTest
    @CsvSource({"wrong-keys, AWS_SECRET_ACCESS_KEY", "no-bucket, RESTIC_REPOSITORY"})
    void unusableStoreEndsTheMoveWithoutAPause(String name, String key) throws IOException {
        try (DataApplication app = new DataApplication(federation, name, new SqliteDatabase())) {
            Map<String, String> secret = federation.store().secret();
            secret.put(key, secret.get(key) + "-other");
            app.useStore(secret);
            app.startIn(FOG, 1);

            app.allowOnly(EDGE);
            List<FailedTransfer> failures = DataApplication.statusIn(app.await(
                            "the move fails",
                            decision -> !DataApplication.statusIn(decision)
                                    .failures()
                                    .isEmpty()))
                    .failures();
            System.out.println("[failure] " + name + ": " + failures.get(0).message());

            assertThat(failures).extracting(FailedTransfer::step).containsOnly(Transfer.Step.Seed);
            app.assertIntact();
            assertThat(app.pods().containers()).hasSize(1);

            app.useStore(federation.store().secret());
            app.allowOnly(EDGE);
            app.awaitSettledIn(EDGE);
            app.assertIntact();
            app.delete();
        }
    }

    @Test
    void oldClaimsGoAfterKeepOld() throws IOException {
        try (DataApplication app = new DataApplication(federation, "keep-old", new SqliteDatabase())) {
            app.keepOld("20s");
            app.startIn(FOG, 1);
            app.allowOnly(EDGE);
            app.awaitSettledIn(EDGE);

            awaitNothingLeft(app, "keep-old", FOG);
            app.await(
                    "the snapshots are deleted",
                    decision -> DataApplication.statusIn(decision).leftovers().isEmpty());
            assertThat(app.decisions())
                    .anyMatch(decision ->
                            !DataApplication.statusIn(decision).leftovers().isEmpty());
            app.assertIntact();
            app.assertSound();
            app.delete();
        }
    }
}
