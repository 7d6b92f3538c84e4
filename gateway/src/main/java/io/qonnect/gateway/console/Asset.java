package io.qonnect.gateway.console;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;

/** A file of the console. It is compressed once, so that requests cost no CPU. */
public final class Asset {
    private final String type;
    private final String text;
    private final byte[] gzipped;

    Asset(String name, String text) {
        this.type = typeOf(name);
        this.text = text;
        this.gzipped = gzip(text);
    }

    public String type() {
        return type;
    }

    public String text() {
        return text;
    }

    public byte[] gzipped() {
        return gzipped.clone();
    }

    private static String typeOf(String name) {
        String type = switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "html" -> "text/html";
            case "js" -> "text/javascript";
            case "css" -> "text/css";
            case "svg" -> "image/svg+xml";
            default -> throw new IllegalArgumentException("The media type of " + name + " is not known.");
        };
        return type + "; charset=utf-8";
    }

    private static byte[] gzip(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(bytes)) {
            zip.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return bytes.toByteArray();
    }
}
