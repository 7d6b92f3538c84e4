package io.qonnect.it.federation;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A Git repository with the branch main, which clients can fetch by Git's smart HTTP protocol on the loopback interface. */
final class GitRepositoryServer implements AutoCloseable {
    private static final String SERVICE_LINE = "001e# service=git-upload-pack\n0000";

    private final Path folder;
    private final HttpServer server;

    GitRepositoryServer(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        git(new byte[0], "init", "--quiet", "--initial-branch=main");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/info/refs",
                exchange -> serve(
                        exchange,
                        "advertisement",
                        SERVICE_LINE,
                        "upload-pack",
                        "--stateless-rpc",
                        "--advertise-refs",
                        "."));
        server.createContext(
                "/git-upload-pack", exchange -> serve(exchange, "result", "", "upload-pack", "--stateless-rpc", "."));
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }

    void delete(String file) throws IOException {
        Files.delete(folder.resolve(file));
    }

    /** Commits all changes, and returns the commit's id. */
    String commit() throws IOException {
        git(new byte[0], "add", "--all");
        git(
                new byte[0],
                "-c",
                "user.name=Test",
                "-c",
                "user.email=test@example.org",
                "commit",
                "--quiet",
                "--no-gpg-sign",
                "--message=Change");
        return new String(git(new byte[0], "rev-parse", "HEAD"), StandardCharsets.UTF_8).strip();
    }

    private void serve(HttpExchange exchange, String type, String preamble, String... arguments) throws IOException {
        try (exchange) {
            byte[] reply = git(exchange.getRequestBody().readAllBytes(), arguments);
            exchange.getResponseHeaders().set("Content-Type", "application/x-git-upload-pack-" + type);
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(preamble.getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().write(reply);
        }
    }

    private byte[] git(byte[] input, String... arguments) throws IOException {
        List<String> command =
                Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
        Process git = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (OutputStream in = git.getOutputStream()) {
            in.write(input);
        }
        byte[] output = git.getInputStream().readAllBytes();
        if (git.onExit().join().exitValue() != 0) {
            throw new IOException(command + " has failed");
        }
        return output;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
