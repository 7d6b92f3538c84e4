package io.qonnect.testbed.federation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.HttpProbe;
import io.qonnect.testbed.process.LogTail;
import io.qonnect.testbed.process.ManagedChildProcess;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.process.ServerLocation;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An S3 server for moves with data: SeaweedFS with one bucket, and keys that cannot create another. Restarts keep port
 * and data.
 */
public final class ObjectStore extends ManagedChildProcess {
    public static final String BUCKET = "qonnect";

    private static final String NAME = "store";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int POLL_MILLIS = 200;

    private final String endpoint;
    private final Map<String, String> secret;

    private ObjectStore(ChildProcess proc, String endpoint, Map<String, String> secret) {
        super(proc);
        this.endpoint = endpoint;
        this.secret = secret;
    }

    /**
     * Starts an empty store; returns when it has its bucket.
     *
     * @param weed the program of SeaweedFS
     * @param location where the S3 port listens; all other ports listen on the loopback interface there
     */
    public static ObjectStore start(Path weed, Path folder, ServerLocation location) {
        Folders.delete(folder);
        Path data = Folders.create(folder.resolve("data"));
        int port = PortAllocator.free();
        String endpoint = "http://" + location.address() + ":" + port;
        Map<String, String> secret = new TreeMap<>(Map.of(
                "RESTIC_REPOSITORY", "s3:" + endpoint + "/" + BUCKET,
                "RESTIC_PASSWORD", randomKey(),
                "AWS_ACCESS_KEY_ID", randomKey(),
                "AWS_SECRET_ACCESS_KEY", randomKey()));
        Path identities = folder.resolve("identities.json");
        Folders.write(identities, """
                {"identities": [{"name": "mover", "actions": ["Read", "Write", "List"],
                  "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                """.formatted(secret.get("AWS_ACCESS_KEY_ID"), secret.get("AWS_SECRET_ACCESS_KEY")));
        int master = PortAllocator.free();
        int masterGrpc = PortAllocator.free();
        List<String> command = new ArrayList<>(List.of(
                weed.toString(),
                "-logtostderr",
                "server",
                "-dir=" + data,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.port=" + master,
                "-master.port.grpc=" + masterGrpc,
                "-master.peers=none",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=100",
                "-volume.preStopSeconds=0",
                "-s3",
                "-s3.config=" + identities,
                "-s3.ip.bind=" + location.address(),
                "-s3.port=" + port,
                "-s3.port.iceberg=0",
                "-s3.iam=false"));
        for (String other :
                List.of("volume.port", "volume.port.grpc", "filer.port", "filer.port.grpc", "s3.port.grpc")) {
            command.add("-" + other + "=" + PortAllocator.free());
        }
        ObjectStore store =
                new ObjectStore(launch(location, NAME, command, folder.resolve("store.log")), endpoint, secret);
        try {
            store.awaitReady();
            createBucket(weed, "127.0.0.1:" + master + "." + masterGrpc, folder, location);
        } catch (RuntimeException failed) {
            store.kill();
            throw failed;
        }
        return store;
    }

    private static void createBucket(Path weed, String master, Path folder, ServerLocation location) {
        String script = "echo s3.bucket.create -name " + BUCKET + " | \"$0\" -logtostderr shell -master=" + master;
        Path log = folder.resolve("bucket.log");
        try (ChildProcess shell = launch(location, "bucket", List.of("sh", "-c", script, weed.toString()), log)) {
            if (!shell.waitExit(TIMEOUT) || !Folders.read(log).contains("created bucket")) {
                throw new TestbedException("the bucket of the store was not created:\n" + LogTail.of(log, 10));
            }
        }
    }

    private static ChildProcess launch(ServerLocation location, String name, List<String> command, Path log) {
        return ChildProcess.start(location.enter().apply(new ChildProcessSpec(name, command, Map.of(), log, false)));
    }

    private static String randomKey() {
        byte[] bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private void awaitReady() {
        ReadinessWaiter.await(proc(), TIMEOUT, POLL_MILLIS, () -> HttpProbe.answers(endpoint + "/healthz", ""));
    }

    /** Returns the keys and values of the Secret that a component names as its {@code data.store}. */
    public Map<String, String> secret() {
        return new TreeMap<>(secret);
    }

    /** Returns that Secret as one line of JSON. */
    public String secretManifest(String name) {
        ObjectNode manifest =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        manifest.putObject("metadata").put("name", name);
        secret.forEach(manifest.putObject("stringData")::put);
        return manifest.toString();
    }

    @Override
    public synchronized void restart() {
        proc().restart();
        awaitReady();
    }
}
