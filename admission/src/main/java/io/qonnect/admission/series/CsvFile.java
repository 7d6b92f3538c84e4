package io.qonnect.admission.series;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.*;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The text of a CSV file.
 *
 * @param name the path, which names the zone of a file that does not name one itself
 * @param zone the zone that the user has given to the file; null = none
 */
public record CsvFile(String name, @Nullable String zone, String text) {
    /**
     * Decodes a download. A gzip file is unpacked, and a ZIP archive gives all its CSV files.
     *
     * @param maxMebibytes the limit of the download, and of all that it unpacks to
     * @throws InvalidSeriesException if the content is too large, or is no text
     */
    public static List<CsvFile> read(String name, @Nullable String zone, InputStream in, int maxMebibytes)
            throws IOException {
        try {
            byte[] bytes = readLimited(in, 0, maxMebibytes);
            try {
                return unpack(name, zone, bytes, maxMebibytes);
            } catch (IOException | IllegalArgumentException damaged) {
                throw new InvalidSeriesException(
                        0, "The archive cannot be unpacked. Download it again, or unpack it yourself.");
            }
        } catch (InvalidSeriesException problem) {
            throw problem.in(name);
        }
    }

    private static List<CsvFile> unpack(String name, @Nullable String zone, byte[] bytes, int maxMebibytes)
            throws IOException {
        String start = new String(bytes, 0, Math.min(bytes.length, 4), StandardCharsets.ISO_8859_1);
        if (start.startsWith("\u001f\u008b")) {
            try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
                return List.of(new CsvFile(name, zone, CsvRowParser.decode(readLimited(in, 0, maxMebibytes))));
            }
        }
        List<CsvFile> files = new ArrayList<>();
        if (start.equals("PK\3\4")) {
            try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(bytes))) {
                int size = 0;
                for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                    byte[] content = readLimited(in, size, maxMebibytes);
                    size += content.length;
                    if (entry.getName().matches("(?i)(?!__MACOSX/).*\\.csv")) {
                        files.add(new CsvFile(name + "/" + entry.getName(), zone, CsvRowParser.decode(content)));
                    }
                }
            }
        }
        return files.isEmpty() ? List.of(new CsvFile(name, zone, CsvRowParser.decode(bytes))) : files;
    }

    private static byte[] readLimited(InputStream in, int used, int maxMebibytes) throws IOException {
        int left = (maxMebibytes << 20) - used;
        byte[] bytes = in.readNBytes(left + 1);
        if (bytes.length > left) {
            throw new InvalidSeriesException(
                    0, "The file is larger than " + maxMebibytes + " MiB. Take a shorter time or fewer zones.");
        }
        return bytes;
    }

    /** Returns the zone that the path stands for: the file's name without its ending, or the whole path if another file has that name. */
    String zoneByName(List<CsvFile> all) {
        return all.stream()
                        .anyMatch(other ->
                                !other.name.equals(name) && other.stem().equals(stem()))
                ? withoutEnding(name)
                : stem();
    }

    private String stem() {
        return withoutEnding(name.substring(name.lastIndexOf('/') + 1));
    }

    private static String withoutEnding(String path) {
        return path.replaceFirst("(?i)(?<=.)(\\.(csv|tsv|txt))?(\\.gz)?$", "");
    }
}
