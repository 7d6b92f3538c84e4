package io.qonnect.cli.remote;

import io.qonnect.client.RequestFailed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads tokens and CA certificates that the user supplies. Its refusals quote nothing of what was read. */
public final class CredentialReader {
    /** The gateway takes 32 KiB of headers. */
    private static final int MAX_TOKEN_BYTES = 30 * 1024;

    private static final int MAX_CERTIFICATE_BYTES = 1024 * 1024;

    private CredentialReader() {}

    /**
     * Checks that a text can be sent as a bearer token, and returns it without surrounding white space.
     *
     * @param source names the text in a refusal
     */
    public static String token(String text, String source) {
        String token = text.strip();
        if (token.isEmpty()) {
            throw RequestFailed.notAccepted(source + " has no token: it is empty.");
        }
        if (text.length() > MAX_TOKEN_BYTES) {
            throw RequestFailed.notAccepted(source + " is longer than 30 KiB, which no token is.");
        }
        if (!token.matches("[A-Za-z0-9._~+/:=-]+")) {
            throw RequestFailed.notAccepted(
                    source
                            + " has spaces or other characters that no token has. Give the token alone, without the word Bearer.");
        }
        return token;
    }

    public static String token(InputStream in, String source) throws IOException {
        return token(new String(in.readNBytes(MAX_TOKEN_BYTES + 1), StandardCharsets.ISO_8859_1), source);
    }

    public static String token(Path file, String source) {
        try (InputStream in = Files.newInputStream(file)) {
            return token(in, source);
        } catch (IOException e) {
            throw unreadable(source, e);
        }
    }

    /** Runs a command of the user in a shell, and returns the token that it prints. The command may ask the user questions. */
    public static String tokenOfCommand(String command) {
        String source = "The output of --token-command";
        try {
            Process process = new ProcessBuilder("sh", "-c", command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            process.getOutputStream().close(); // standard input may hold the application that is being published
            byte[] output;
            try (InputStream in = process.getInputStream()) {
                output = in.readNBytes(MAX_TOKEN_BYTES + 1);
            }
            if (output.length > MAX_TOKEN_BYTES) {
                process.destroy();
            } else if (process.waitFor() != 0) {
                throw RequestFailed.notAccepted(
                        "The command of --token-command ended with " + process.exitValue() + ", so there is no token.");
            }
            return token(new String(output, StandardCharsets.ISO_8859_1), source);
        } catch (IOException e) {
            throw unreadable(source, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RequestFailed.notAccepted("The command of --token-command was interrupted.");
        }
    }

    /** Returns the certificates of a PEM file, without a private key that the file may have too. */
    public static String certificates(Path file, String source) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_CERTIFICATE_BYTES + 1);
            String pem = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----")
                    .matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                    .results()
                    .map(found -> found.group() + "\n")
                    .collect(Collectors.joining());
            if (bytes.length > MAX_CERTIFICATE_BYTES || pem.isEmpty()) {
                throw RequestFailed.notAccepted(source + " must be a file of at most 1 MiB with certificates in PEM.");
            }
            return pem;
        } catch (IOException e) {
            throw unreadable(source, e);
        }
    }

    private static RequestFailed unreadable(String source, IOException cause) {
        return RequestFailed.notAccepted(source
                + (cause instanceof NoSuchFileException ? " names a file that does not exist." : " cannot be read."));
    }
}
