package io.qonnect.admission.series;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A time as it is written in a cell.
 *
 * @param offset null = the cell has no time zone offset
 */
record CellTimestamp(LocalDateTime clock, @Nullable ZoneOffset offset) {
    private static final String CLOCK =
            "(?<hour>\\d{1,2}):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,]\\d{1,9})?)? ?(?<half>[AP]M)?";

    /** Matches a date with an optional time of day and offset. Of an interval such as {@code start - end}, the start is used. */
    private static final Pattern TEXT = Pattern.compile(
            "(?<first>\\d{1,4}|[A-Z]{3,9})(?<mark>[-./ ]) ?(?<middle>\\d{1,2}|[A-Z]{3,9})[-./, ] ?(?<last>\\d{1,4})"
                    + "(?:(?:T|,? +)" + CLOCK
                    + " ?\\(?(?<zone>Z|UTC|GMT|[CEW]ES?T|MES?Z|BST|[EMP][SD]T)?(?<offset>[+-]\\d\\d(?::?\\d\\d)?)?\\)?)?"
                    + "(?: [-\u2013] .*)?");

    private static final Pattern CLOCK_ALONE = Pattern.compile(CLOCK, Pattern.CASE_INSENSITIVE);
    private static final Pattern UNIX = Pattern.compile("\\d{10}(\\d{3})?");

    /**
     * Matches a spreadsheet's serial date, which is the number of days since the end of 1899, for the years 1982 to
     * 2091.
     */
    private static final Pattern SERIAL = Pattern.compile("[3-6]\\d{4}([.,]\\d{1,20})?");

    private static final LocalDateTime SERIAL_ZERO = LocalDateTime.of(1899, 12, 30, 0, 0);

    /**
     * Parses a cell; empty = it is not a time.
     *
     * @param monthFirst whether {@code 01/02/2025} is in January; dates with points always begin with the day
     */
    static Optional<CellTimestamp> parse(String cell, boolean monthFirst) {
        if (UNIX.matcher(cell).matches()) {
            return Optional.of(ofUnixSeconds(cell.substring(0, 10)));
        }
        if (SERIAL.matcher(cell).matches()) {
            // rounded, because spreadsheets save only as many decimals as they show
            long minutes = Math.round(Double.parseDouble(cell.replace(',', '.')) * 24 * 60);
            return Optional.of(new CellTimestamp(SERIAL_ZERO.plusMinutes(minutes), null));
        }
        Matcher text = TEXT.matcher(cell.toUpperCase(Locale.ROOT));
        try {
            return text.matches()
                    ? Optional.of(new CellTimestamp(at(date(text, monthFirst), text), offset(text)))
                    : Optional.empty();
        } catch (DateTimeException | NumberFormatException noSuchTime) {
            return Optional.empty();
        }
    }

    static CellTimestamp ofUnixSeconds(String digits) {
        return new CellTimestamp(
                LocalDateTime.ofEpochSecond(Long.parseLong(digits), 0, ZoneOffset.UTC), ZoneOffset.UTC);
    }

    static boolean isTime(String cell) {
        return parse(cell, false).or(() -> parse(cell, true)).isPresent();
    }

    /** Whether a cell is a time of day without a date. */
    static boolean isClock(String cell) {
        return CLOCK_ALONE.matcher(cell).matches();
    }

    private static LocalDate date(Matcher text, boolean monthFirst) {
        String first = text.group("first");
        String middle = text.group("middle");
        int last = Integer.parseInt(text.group("last"));
        if (first.length() == 4 && !isName(first)) {
            return LocalDate.of(Integer.parseInt(first), month(middle), last);
        }
        int year = last < 100 ? 2000 + last : last;
        return isName(first)
                        || (monthFirst && !isName(middle) && !text.group("mark").equals("."))
                ? LocalDate.of(year, month(first), Integer.parseInt(middle))
                : LocalDate.of(year, month(middle), Integer.parseInt(first));
    }

    private static boolean isName(String part) {
        return Character.isLetter(part.charAt(0));
    }

    private static Month month(String part) {
        return Arrays.stream(Month.values())
                .filter(month -> month.name().startsWith(part))
                .findFirst()
                .orElseGet(() -> Month.of(Integer.parseInt(part)));
    }

    private static LocalDateTime at(LocalDate date, Matcher text) {
        if (text.group("hour") == null) {
            return date.atStartOfDay(); // spreadsheets omit the time of day at midnight
        }
        int hour = Integer.parseInt(text.group("hour"));
        if (text.group("half") != null) {
            hour = hour % 12 + (text.group("half").equals("PM") ? 12 : 0);
        }
        int second = text.group("second") == null ? 0 : Integer.parseInt(text.group("second"));
        LocalTime clock = LocalTime.of(hour == 24 ? 0 : hour, Integer.parseInt(text.group("minute")), second);
        return date.plusDays(hour / 24).atTime(clock);
    }

    private static @Nullable ZoneOffset offset(Matcher text) {
        if (text.group("offset") != null) {
            return ZoneOffset.of(text.group("offset"));
        }
        String zone = text.group("zone");
        return zone == null
                ? null
                : ZoneOffset.ofHours(
                        switch (zone) {
                            case "CET", "MEZ", "WEST", "BST" -> 1;
                            case "CEST", "MESZ", "EET" -> 2;
                            case "EEST" -> 3;
                            case "EDT" -> -4;
                            case "EST" -> -5;
                            case "MDT" -> -6;
                            case "MST", "PDT" -> -7;
                            case "PST" -> -8;
                            default -> 0;
                        });
    }
}
