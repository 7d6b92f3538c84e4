package io.qonnect.admission.series;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns the bytes of a CSV file into rows. */
final class CsvRowParser {
    private static final CsvFactory FACTORY =
            CsvFactory.builder().enable(CsvParser.Feature.TRIM_SPACES).build();

    private CsvRowParser() {}

    /** Decodes UTF-8 and UTF-16. Other bytes are taken as Windows-1252, which Excel writes in Western Europe. */
    static String decode(byte[] bytes) {
        String start = new String(bytes, 0, Math.min(bytes.length, 4), StandardCharsets.ISO_8859_1);
        if (start.equals("PK\3\4") || start.equals("\u00d0\u00cf\u0011\u00e0") || start.startsWith("\u001f\u008b")) {
            throw new InvalidSeriesException(0, "The file is a workbook or an archive. Save or unpack it as CSV.");
        }
        String text;
        if (start.startsWith("\u00ff\u00fe") || start.indexOf('\0') == 1) {
            text = new String(bytes, StandardCharsets.UTF_16LE);
        } else if (start.startsWith("\u00fe\u00ff") || start.indexOf('\0') == 0) {
            text = new String(bytes, StandardCharsets.UTF_16BE);
        } else {
            try {
                text = StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString();
            } catch (CharacterCodingException notUtf8) {
                text = new String(bytes, Charset.forName("windows-1252"));
            }
        }
        return text.replace("\ufeff", "")
                .replace("\0", "")
                .replace("\r\n", "\n")
                .replace('\r', '\n');
    }

    /** Returns the rows that are not empty. Full-width letters and no-break spaces become plain ones. */
    static List<Row> split(String text, char separator) {
        List<Row> rows = new ArrayList<>();
        // most cells occur many times, and share one string
        Map<String, String> known = new HashMap<>();
        int line = 1;

        try (CsvParser parser = FACTORY.createParser(text)) {
            parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
            while (parser.nextToken() == JsonToken.START_ARRAY) {
                List<String> cells = new ArrayList<>();
                int lines = 1;
                while (parser.nextToken() == JsonToken.VALUE_STRING) {
                    lines += (int)
                            parser.getText().chars().filter(c -> c == '\n').count();
                    cells.add(known.computeIfAbsent(parser.getText(), cell -> {
                        String plain = plain(cell);
                        return plain.equals(cell) ? cell : plain;
                    }));
                }
                while (!cells.isEmpty() && cells.getLast().isEmpty()) {
                    cells.removeLast();
                }
                if (!cells.isEmpty()) {
                    rows.add(new Row(line, List.copyOf(cells)));
                }
                line += lines;
            }
        } catch (IOException e) {
            throw new InvalidSeriesException(line, "A quotation mark is not closed, or text follows the closing one.");
        }
        return rows;
    }

    static String plain(String cell) {
        return Normalizer.normalize(cell, Normalizer.Form.NFKC).strip();
    }
}
