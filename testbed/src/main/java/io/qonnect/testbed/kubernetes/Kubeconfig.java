package io.qonnect.testbed.kubernetes;

import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A kubeconfig written by the testbed, with one cluster and one user with a token. Other formats are not supported. */
public record Kubeconfig(String cluster, String server, String token, Path authority) {
    public static Kubeconfig read(Path file) {
        try {
            String text = Files.readString(file);
            return new Kubeconfig(
                    find(text, file, "current-context: (\\S+)"),
                    find(text, file, "server: \"([^\"]+)\""),
                    find(text, file, "token: \"([^\"]+)\""),
                    Path.of(find(text, file, "certificate-authority: \"([^\"]+)\"")));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns a kubeconfig for the same server with another token. The CA certificate is inlined, as istiod requires. */
    public String textWith(String otherToken) {
        return """
    apiVersion: v1
    kind: Config
    current-context: %1$s
    contexts: [{name: %1$s, context: {cluster: %1$s, user: %1$s}}]
    clusters: [{name: %1$s, cluster: {server: "%2$s", certificate-authority-data: "%3$s"}}]
    users: [{name: %1$s, user: {token: "%4$s"}}]
    """.formatted(
                cluster,
                server,
                Base64.getEncoder().encodeToString(Folders.read(authority).getBytes(StandardCharsets.UTF_8)),
                otherToken);
    }

    private static String find(String text, Path file, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        if (!matcher.find()) {
            throw new TestbedException(file + " is not a kubeconfig of the testbed: it has no " + pattern);
        }
        return matcher.group(1);
    }
}
