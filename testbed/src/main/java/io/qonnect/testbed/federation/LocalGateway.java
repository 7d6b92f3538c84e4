package io.qonnect.testbed.federation;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.context.FederationContext;
import io.qonnect.gateway.vertx.login.LoginFactory;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.PortAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The gateway (web console and HTTP API) of a federation on this machine. Every user of the machine has read access;
 * changes require the token.
 *
 * @param address URL of the gateway, such as {@code http://127.0.0.1:8480}
 * @param tokenFile file with the token, which only the file's owner can read
 */
public record LocalGateway(URI address, Path tokenFile) {
    /**
     * The preferred port of the gateway. Using the same port whenever it is free keeps bookmarks working from run to
     * run.
     */
    private static final int DEFAULT_PORT = 8480;

    /** Chooses a port, and writes a new token into a folder. */
    static LocalGateway prepare(Path folder) {
        byte[] token = new byte[24];
        new SecureRandom().nextBytes(token);
        Path file = Folders.create(folder).resolve("token");
        try {
            Files.deleteIfExists(file);
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        Folders.write(file, HexFormat.of().formatHex(token) + "\n");
        return new LocalGateway(URI.create("http://127.0.0.1:" + PortAllocator.preferring(DEFAULT_PORT)), file);
    }

    /**
     * Reads the gateway's address and token path from the context file of {@code qonnect up}; empty if no gateway was
     * started.
     */
    public static Optional<LocalGateway> of(FederationContext context) {
        JsonNode gateway = context.content().path("gateway");
        return gateway.isObject()
                ? Optional.of(new LocalGateway(
                        URI.create(gateway.path("address").asText()),
                        Path.of(gateway.path("tokenFile").asText())))
                : Optional.empty();
    }

    /**
     * Returns the gateway's entry for the context file. The token is left out, because users paste contexts into bug
     * reports.
     */
    public Map<String, String> contextEntry() {
        return new TreeMap<>(Map.of("address", address.toString(), "tokenFile", tokenFile.toString()));
    }

    Map<String, String> environment() {
        return Map.of(
                "QONNECT_GATEWAY_ADDRESS",
                address.getAuthority(),
                "QONNECT_GATEWAY_STARTED_BY",
                "up",
                LoginFactory.LOGIN,
                "token",
                LoginFactory.TOKEN_FILE,
                tokenFile.toString());
    }

    public String token() {
        return Folders.read(tokenFile).strip();
    }

    /** Returns the URL of the console with the token as its fragment, which a browser never sends to a server. */
    public String link() {
        return address + "/#token=" + token();
    }
}
