package io.qonnect.admission.series;

import io.qonnect.kb.problem.SafeText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the numbers of one file, which all have the same decimal mark. */
final class NumberCellParser {
    private static final Pattern NO_VALUE =
            Pattern.compile("(?i)|-+|[\u2013\u2014]|#?n/?[aev]|n\\.[av]\\.|nan|null|none");

    /** Matches a currency sign, or a thousands separator as used in France and Switzerland. */
    private static final Pattern DECORATION =
            Pattern.compile("\\p{Sc} ?| ?\\p{Sc}|(?<=\\d)[ '\u2019](?=\\d{3}(?!\\d))");

    private static final Pattern WITH_POINT = numberPattern("\\.", ",");
    private static final Pattern WITH_COMMA = numberPattern(",", "\\.");
    private static final int MAX_LENGTH = 64;

    /** The largest accepted value. Larger values cannot be prices or intensities, and their sums could overflow. */
    private static final double MAX_MAGNITUDE = 1e15;

    private static final Pattern UNGROUPED = Pattern.compile("[+-]?(\\d+[.,]?\\d*|[.,]\\d+)([eE][+-]?\\d{1,3})?");

    private final boolean decimalComma;

    /** Whether both point and comma are decimal marks, so that no number has a mark for thousands. */
    private final boolean eitherMark;

    private final Map<String, Double> parsed = new HashMap<>();

    private NumberCellParser(boolean decimalComma, boolean eitherMark) {
        this.decimalComma = decimalComma;
        this.eitherMark = eitherMark;
    }

    /** Returns the parser for a source's plain calendar, in which a single point or comma is always the decimal mark; empty = a value has another form. */
    static Optional<NumberCellParser> ofPlainCalendar(List<RawSample> samples, char separator) {
        return samples.stream()
                        .map(RawSample::value)
                        .allMatch(cell ->
                                cell.isEmpty() || (UNGROUPED.matcher(cell).matches() && cell.indexOf(separator) < 0))
                ? Optional.of(new NumberCellParser(false, true))
                : Optional.empty();
    }

    boolean hasDecimalComma() {
        return decimalComma;
    }

    private static Pattern numberPattern(String decimal, String group) {
        return Pattern.compile("[+-]?((\\d+|[1-9]\\d{0,2}(" + group + "\\d{3})+)(" + decimal + "\\d*)?|" + decimal
                + "\\d+)([eE][+-]?\\d{1,3})?");
    }

    /**
     * Creates a parser for the decimal mark, point or comma, that most samples use. Cells that are valid with either
     * mark, such as {@code 1,234}, are not counted.
     */
    static NumberCellParser of(List<RawSample> samples, char separator) {
        long points = 0;
        long commas = 0;
        RawSample ambiguous = null;
        for (RawSample sample : samples) {
            String text = stripFormatting(sample.value());
            boolean point = WITH_POINT.matcher(text).matches();
            boolean comma = WITH_COMMA.matcher(text).matches();
            points += point && !comma ? 1 : 0;
            commas += comma && !point ? 1 : 0;
            // a comma-separated file uses decimal points, unless a cell shows otherwise
            if (ambiguous == null
                    && point
                    && comma
                    && (text.contains(",") || (text.contains(".") && separator != ','))) {
                ambiguous = sample;
            }
        }
        if (points + commas == 0 && ambiguous != null) {
            throw new InvalidSeriesException(
                    ambiguous.line(),
                    SafeText.quoted(ambiguous.value()) + " may have three decimals or a mark for thousands, and no"
                            + " other value tells which. Save the values with two or four decimals.");
        }
        return new NumberCellParser(commas > points, false);
    }

    /** Whether a cell marks a missing value. */
    static boolean isNoValue(String cell) {
        return NO_VALUE.matcher(cell).matches();
    }

    /** Whether a cell is a number with either decimal mark. */
    static boolean isNumber(String cell) {
        String text = stripFormatting(cell);
        return WITH_POINT.matcher(text).matches() || WITH_COMMA.matcher(text).matches();
    }

    /** Returns the value of a sample; NaN = the cell marks a missing value. */
    double read(RawSample sample) {
        return parsed.computeIfAbsent(sample.value(), cell -> parse(sample));
    }

    private double parse(RawSample sample) {
        if (isNoValue(sample.value())) {
            return Double.NaN;
        }
        String text = stripFormatting(eitherMark ? sample.value().replace(',', '.') : sample.value());
        if (!(decimalComma ? WITH_COMMA : WITH_POINT).matcher(text).matches()) {
            throw problem(
                    sample,
                    isNumber(text)
                            ? "but the other values have a decimal " + (decimalComma ? "comma" : "point")
                                    + ". Write all of them alike."
                            : "which is not a number. Correct the cell; spreadsheets turn some numbers into dates.");
        }
        double value =
                Double.parseDouble(decimalComma ? text.replace(".", "").replace(',', '.') : text.replace(",", ""));
        if (Math.abs(value) > MAX_MAGNITUDE) {
            throw problem(sample, "which is too large. Correct the cell.");
        }
        return value;
    }

    private static InvalidSeriesException problem(RawSample sample, String clause) {
        return new InvalidSeriesException(
                sample.line(),
                "The value" + (sample.zone().isEmpty() ? "" : " of " + SafeText.quoted(sample.zone())) + " is "
                        + SafeText.quoted(sample.value()) + ", " + clause);
    }

    private static String stripFormatting(String cell) {
        String text = cell.length() > MAX_LENGTH
                ? ""
                : DECORATION.matcher(cell).replaceAll("").replace('\u2212', '-');
        // the currency format of spreadsheets puts negative numbers in brackets
        return text.startsWith("(") && text.endsWith(")") ? "-" + text.substring(1, text.length() - 1) : text;
    }
}
