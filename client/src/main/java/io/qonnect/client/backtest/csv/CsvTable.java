package io.qonnect.client.backtest.csv;

import io.qonnect.kb.reader.SafeText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The table in a CSV file, without the titles above it and the remarks below it. */
record CsvTable(char separator, Row header, List<Row> rows) {
    static final Pattern TIME_NAME =
            Pattern.compile("(?i)time|date|datum|zeit|hour|period|^(mtu|start|begin|from|von|end|to|until|bis)\\b");

    /**
     * The column separators, in the order in which they are tried. The comma comes last, because it may be a decimal
     * mark instead.
     */
    private static final List<Character> SEPARATORS = List.of('\t', ';', '|', ',');

    /** How many lines are searched for the first row of values. */
    private static final int TITLE_LINES = 100;

    /**
     * Finds the table in a text. The separator is detected from the first row that has a time and a number in separate
     * cells.
     */
    static CsvTable find(String text) {
        if (text.isBlank()) {
            throw new InvalidSeriesException(0, "The file is empty.");
        }
        List<String> lines = text.lines().limit(TITLE_LINES).toList();
        for (String line : lines) {
            for (char separator : SEPARATORS) {
                if (hasValues(line, separator)) {
                    return of(CsvRowParser.split(text, separator), separator);
                }
            }
        }
        throw noValues(lines);
    }

    private static boolean hasValues(String line, char separator) {
        try {
            return CsvRowParser.split(line, separator).stream().anyMatch(CsvTable::hasValues);
        } catch (InvalidSeriesException quotedForAnotherSeparator) {
            return false;
        }
    }

    private static boolean hasValues(Row row) {
        List<String> cells = row.cells();
        return IntStream.range(0, cells.size())
                .filter(time -> CellTimestamp.isTime(cells.get(time)))
                .anyMatch(time ->
                        IntStream.range(0, cells.size()).anyMatch(value -> value != time && isValue(cells.get(value))));
    }

    private static boolean isValue(String cell) {
        return NumberCellParser.isNumber(cell) || (!cell.isEmpty() && NumberCellParser.isNoValue(cell));
    }

    private static CsvTable of(List<Row> rows, char separator) {
        int values = IntStream.range(0, rows.size())
                .filter(i -> hasValues(rows.get(i)))
                .findFirst()
                .orElseThrow(() -> new InvalidSeriesException(0, "A quotation mark above the values is not closed."));
        List<Row> above = rows.subList(0, values).stream()
                .filter(row -> row.cells().size() > 1 && !isData(row))
                .toList();
        Row header = last(above.stream()
                        .filter(row -> row.cells().stream().anyMatch(TIME_NAME.asPredicate()))
                        .toList())
                .or(() -> last(above))
                .orElseThrow(() -> new InvalidSeriesException(
                        rows.get(values).line(),
                        "No row above these values names the columns. Add one, such as time,zone,value."));
        int first = rows.indexOf(header) + 1;
        while (!isData(rows.get(first))) {
            first++; // skip a row of units below the header
        }
        int end = rows.size();
        while (!isData(rows.get(end - 1))) {
            end--;
        }
        // concatenated files repeat their header
        List<Row> data = rows.subList(first, end).stream()
                .filter(row -> !row.cells().equals(header.cells()))
                .toList();
        return new CsvTable(separator, header, data);
    }

    private static boolean isData(Row row) {
        return row.cells().stream().anyMatch(cell -> CellTimestamp.isTime(cell) || NumberCellParser.isNumber(cell));
    }

    private static Optional<Row> last(List<Row> rows) {
        return rows.stream().reduce((earlier, later) -> later);
    }

    private static InvalidSeriesException noValues(List<String> lines) {
        return new InvalidSeriesException(
                0,
                "No row has a time and a number, separated by a comma, a semicolon or a tab, as in"
                        + " 2025-03-01T14:00Z,DE,81.5. The file begins with "
                        + lines.stream()
                                .filter(line -> !line.isBlank())
                                .limit(2)
                                .map(SafeText::quoted)
                                .collect(Collectors.joining(" and "))
                        + ".");
    }
}
