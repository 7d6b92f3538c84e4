package io.qonnect.admission.series;

import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

    private static final Set<Set<String>> PLAIN_HEADERS =
            Set.of(Set.of("time", "value"), Set.of("time", "zone", "value"));

    /**
     * Finds the tables in a text, which has several if files with different headers were concatenated. The separator is detected from the first row that has a time and a number in separate
     * cells.
     */
    static List<CsvTable> find(String text) {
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
        for (char separator : SEPARATORS) {
            if (isPlain(Arrays.asList(lines.get(0).replace("\"", "").split(Pattern.quote("" + separator), -1)))) {
                List<Row> rows = CsvRowParser.split(text, separator);
                if (rows.size() > 1) {
                    return List.of(new CsvTable(separator, rows.get(0), rows.subList(1, rows.size())));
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

    private static List<CsvTable> of(List<Row> rows, char separator) {
        int values = IntStream.range(0, rows.size())
                .filter(i -> hasValues(rows.get(i)))
                .findFirst()
                .orElseThrow(() -> new InvalidSeriesException(0, "A quotation mark above the values is not closed."));
        List<Row> above = rows.subList(0, values).stream()
                .filter(row -> row.cells().size() > 1 && !isData(row))
                .toList();
        List<Row> uncommented =
                above.stream().filter(row -> !row.cell(0).startsWith("# ")).toList();
        Row header = last(uncommented.stream()
                        .filter(row -> row.cells().stream().anyMatch(TIME_NAME.asPredicate()))
                        .toList())
                .or(() -> last(uncommented))
                .or(() -> last(above))
                .orElseThrow(() -> new InvalidSeriesException(
                        rows.get(values).line(),
                        "No row above these values names the columns. Add one, such as time,zone,value."));
        int first = rows.indexOf(header) + 1;
        while (!isData(rows.get(first))) {
            first++; // skip a row of units below the header
        }
        int end = rows.size();
        while (!isData(rows.get(end - 1)) || isTotal(rows.get(end - 1))) {
            end--;
        }
        return splitAtHeaders(separator, header, rows.subList(first, end));
    }

    private static List<CsvTable> splitAtHeaders(char separator, Row firstHeader, List<Row> rows) {
        List<CsvTable> tables = new ArrayList<>(List.of(new CsvTable(separator, firstHeader, new ArrayList<>())));
        for (Row row : rows) {
            CsvTable table = tables.getLast();
            if (row.cells().equals(table.header.cells())) {
                continue;
            }
            if (row.cells().size() > 1
                    && !row.cell(0).isEmpty()
                    && row.cell(0).equals(firstHeader.cell(0))
                    && !isData(row)) {
                tables.add(new CsvTable(separator, row, new ArrayList<>()));
            } else {
                table.rows.add(row);
            }
        }
        return tables.stream().filter(table -> !table.rows.isEmpty()).toList();
    }

    /** Whether the columns are {@code time,value} or {@code time,zone,value}, in any order. */
    boolean isPlain() {
        return isPlain(header.cells());
    }

    private static boolean isPlain(List<String> names) {
        return PLAIN_HEADERS.contains(names.stream()
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet()));
    }

    String name(int column) {
        return header.cell(column);
    }

    boolean isNamed(int column, Pattern pattern) {
        return pattern.matcher(name(column)).find();
    }

    /** Returns the column of a name, whatever its case. */
    Optional<Integer> column(String wanted) {
        String plain = CsvRowParser.plain(wanted);
        return columns(column -> name(column).equalsIgnoreCase(plain)).stream().findFirst();
    }

    List<Integer> columns(IntPredicate wanted) {
        return IntStream.range(0, header.cells().size()).filter(wanted).boxed().toList();
    }

    List<String> names(List<Integer> columns) {
        return columns.stream().map(this::name).toList();
    }

    Stream<String> cells(int column) {
        return rows.stream().map(row -> row.cell(column));
    }

    /** Returns the different cells of a column, in the order of the file. */
    List<String> distinctCells(int column) {
        return cells(column).distinct().toList();
    }

    /** Returns the table of those rows that have a value in a column, whatever its case. */
    CsvTable where(int column, String value) {
        String plain = CsvRowParser.plain(value);
        List<Row> kept = rows.stream()
                .filter(row -> row.cell(column).equalsIgnoreCase(plain))
                .toList();
        if (kept.isEmpty()) {
            throw problem("No row has " + SafeText.quoted(value) + " in the column " + SafeText.quoted(name(column))
                    + ". It has " + SeriesText.listed(distinctCells(column)) + ".");
        }
        return new CsvTable(separator, header, kept);
    }

    /** Returns a problem that is located at the header. */
    InvalidSeriesException problem(String sentences) {
        return new InvalidSeriesException(header.line(), sentences);
    }

    private static boolean isData(Row row) {
        return row.cells().stream().anyMatch(cell -> CellTimestamp.isTime(cell) || NumberCellParser.isNumber(cell));
    }

    private static boolean isTotal(Row row) {
        return ColumnNames.SUMMARY.matcher(row.cell(0)).find() && !hasValues(row);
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
