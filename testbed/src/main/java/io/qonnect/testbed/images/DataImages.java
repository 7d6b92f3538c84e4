package io.qonnect.testbed.images;

import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The images for moves with data: the mover, and two databases that are made of this machine's programs. */
public final class DataImages {
    /** Repository of the mover's image, which the agent's chart derives from {@link TestbedImages#AGENT}. */
    public static final String MOVER = "localhost/qonnect-mover";

    /** Image of PostgreSQL, whose entry point behaves like that of the official image. */
    public static final String POSTGRES = "docker.io/library/postgres:15";

    /** Image of an HTTP server that keeps notes in SQLite, in the folder {@code /data}. */
    public static final String NOTES = "localhost/notes:1";

    /** Folder of PostgreSQL's programs and libraries, on this machine and in the image. */
    public static final Path POSTGRES_HOME = Path.of("/usr/lib/postgresql/15");

    private static final String RESTIC = "localhost/restic:1";
    private static final Path SQLITE = Path.of("/usr/bin/sqlite3");
    private static final List<Path> POSTGRES_PROGRAMS = Stream.of(
                    "bin/postgres",
                    "bin/initdb",
                    "bin/pg_ctl",
                    "bin/psql",
                    "bin/pg_isready",
                    "bin/pg_amcheck",
                    "bin/pg_controldata",
                    "lib/plpgsql.so",
                    "lib/dict_snowball.so",
                    "lib/amcheck.so")
            .map(POSTGRES_HOME::resolve)
            .toList();

    private final ImageCache cache =
            new ImageCache(ExternalToolProvider.userCache().resolve("images"));
    private final CommandRunner command = new CommandRunner(cache.folder().resolve("images.log"));
    private final ProgressListener progress;

    public DataImages(ProgressListener progress) {
        this.progress = progress;
    }

    /** Returns the Debian packages that the images lack, with instructions; empty if there is none. */
    public static Optional<String> missing() {
        return Stream.concat(POSTGRES_PROGRAMS.stream(), Stream.of(SQLITE)).allMatch(Files::exists)
                ? Optional.empty()
                : Optional.of("Moves with data are tried with PostgreSQL 15 and SQLite, which are not both installed"
                        + " (Debian 12: apt-get install postgresql-15 sqlite3).");
    }

    /**
     * Builds the mover's image with the Dockerfile of a checkout, on a base image of restic and busybox.
     *
     * @param tag the tag of the agent's image, which the agent's chart also gives to the mover
     */
    public Path mover(Path checkout, Path restic, String tag) {
        String baseDigest = digest(List.of(restic), List.of());
        Path base = build("restic", RESTIC, baseDigest, Map.of("Env", List.of("PATH=/bin")), root -> {
            root.addProgram(restic, "/bin/restic");
            // conda-forge's restic names no library, and yet needs the system's loader
            root.addLibrariesOf(Path.of("/bin/sh"));
        });
        String digest = new CacheKeyDigest()
                .add(baseDigest)
                .add(tag)
                .content(checkout.resolve("Dockerfile"))
                .name();
        return cache.get(
                "mover",
                digest,
                file -> new Buildah(cache.folder().resolve("buildah"), command)
                        .build(checkout, "mover", "RESTIC_IMAGE=" + RESTIC, base, MOVER + ":" + tag, file));
    }

    /** Builds the image {@value #POSTGRES}. */
    public Path postgres() {
        String entryPoint = script("postgres-entrypoint.sh");
        Map<String, Object> config = Map.of(
                "Entrypoint", List.of("/bin/docker-entrypoint.sh"),
                "Cmd", List.of("postgres"),
                "StopSignal", "SIGINT",
                "Env", List.of("PATH=/bin:" + POSTGRES_HOME + "/bin", "PGDATA=/var/lib/postgresql/data"));
        return build("postgres", POSTGRES, digest(POSTGRES_PROGRAMS, List.of(entryPoint)), config, root -> {
            POSTGRES_PROGRAMS.forEach(program -> root.addProgram(program, program.toString()));
            root.addFolder(Path.of("/usr/share/postgresql/15"));
            root.addFolder(Path.of("/usr/share/zoneinfo"));
            root.addScript("/bin/docker-entrypoint.sh", entryPoint);
            root.addUser("postgres", 999, "/var/lib/postgresql");
            root.addWritableFolder("/var/run/postgresql");
            root.addWritableFolder("/var/lib/postgresql/data");
        });
    }

    /** Builds the image {@value #NOTES}. */
    public Path notes() {
        String server = script("notes-server.sh");
        String request = script("notes-request.sh");
        Map<String, Object> config = Map.of(
                "Entrypoint", List.of("/bin/notes"),
                "Env", List.of("PATH=/bin", "HOME=/", "PORT=8080", "DATABASE=/data/notes.db"));
        return build("notes", NOTES, digest(List.of(SQLITE), List.of(server, request)), config, root -> {
            root.addProgram(SQLITE, "/bin/sqlite3");
            root.addScript("/bin/notes", server);
            root.addScript("/www/cgi-bin/notes", request);
            root.addWritableFolder("/data");
        });
    }

    private Path build(
            String name, String image, String digest, Map<String, Object> config, Consumer<ImageRootFolder> content) {
        Map<String, Object> sorted = new TreeMap<>(config);
        return cache.get(
                name,
                new CacheKeyDigest().add(digest).add(sorted.toString()).name(),
                archive -> cache.withTempFolder(name, root -> {
                    progress.step("building the image of " + name);
                    Busybox.find().copyInto(root);
                    content.accept(new ImageRootFolder(root, command));
                    new ImageArchive(command)
                            .write(root, List.of(new ImageArchive.Image(List.of(image), sorted)), archive);
                }));
    }

    private static String digest(List<Path> programs, List<String> scripts) {
        missing().ifPresent(problem -> {
            throw new TestbedException(problem);
        });
        CacheKeyDigest digest = new CacheKeyDigest().content(Busybox.find().program());
        programs.forEach(digest::program);
        scripts.forEach(digest::add);
        return digest.name();
    }

    private static String script(String name) {
        return Folders.resource(DataImages.class, name);
    }
}
