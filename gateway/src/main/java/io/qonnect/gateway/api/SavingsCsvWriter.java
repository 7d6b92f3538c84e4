package io.qonnect.gateway.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import io.qonnect.client.store.usage.MonthlyRate;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.SavingsMonth;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes savings as CSV. Every grouping has the same columns, and leaves those empty that do not apply. */
final class SavingsCsvWriter {
    private static final List<String> HEADER = List.of(
            "application",
            "quantity",
            "unit",
            "used",
            "baseline",
            "saved",
            "namespace",
            "month",
            "from",
            "until",
            "saved_by_choice",
            "saved_by_forced_moves",
            "outages_avoided",
            "used_per_month",
            "saved_by_choice_per_month");

    /** Digits beyond these are the residue of adding up binary fractions. */
    private static final MathContext DIGITS = new MathContext(10);

    private static final int MAX_DECIMALS = 12;

    private final List<List<String>> rows = new ArrayList<>(List.of(HEADER));

    /** The subject of a row. */
    enum Grouping {
        application,
        namespace,
        month
    }

    /** The cells that say whose sums a row has, and of which time. */
    private record Subject(
            String application,
            String namespace,
            String month,
            @Nullable Instant from,
            @Nullable Instant until) {}

    private SavingsCsvWriter() {}

    static String text(Savings savings, Grouping by) {
        SavingsCsvWriter writer = new SavingsCsvWriter();
        switch (by) {
            case application ->
                savings.applications()
                        .forEach(line -> writer.add(
                                new Subject(
                                        line.name(),
                                        AppKey.parse(line.name()).namespace(),
                                        "",
                                        savings.countedFrom(),
                                        savings.countedUntil()),
                                SavingsMonth.Sums.of(line),
                                line.perMonth()));
            case namespace ->
                savings.namespaces()
                        .forEach(line -> writer.add(
                                new Subject("", line.name(), "", savings.countedFrom(), savings.countedUntil()),
                                SavingsMonth.Sums.of(line),
                                line.perMonth()));
            case month ->
                savings.months()
                        .forEach(month -> month.namespaces()
                                .forEach(sums -> writer.add(
                                        new Subject(
                                                "",
                                                sums.name(),
                                                month.month(),
                                                month.countedFrom(),
                                                month.countedUntil()),
                                        sums,
                                        null)));
        }
        try {
            return new CsvMapper()
                    .writer(CsvSchema.emptySchema().withLineSeparator("\r\n"))
                    .with(CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING)
                    .writeValueAsString(writer.rows);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write the savings as CSV", e);
        }
    }

    private void add(Subject subject, SavingsMonth.Sums sums, @Nullable MonthlyRate rate) {
        for (String unit : sums.used().byUnit().keySet()) {
            rows.add(List.of(
                    subject.application(),
                    EstimatedConsumption.quantityOf(unit),
                    unit.equals(EstimatedConsumption.GRAMS) ? "gCO2eq" : asText(unit),
                    number(sums.used(), unit),
                    number(sums.baseline(), unit),
                    number(sums.saved(), unit),
                    subject.namespace(),
                    subject.month(),
                    time(subject.from()),
                    time(subject.until()),
                    number(sums.savedByChoice(), unit),
                    number(sums.savedByForcedMoves(), unit),
                    Integer.toString(sums.outagesAvoided()),
                    rate == null ? "" : number(rate.used(), unit),
                    rate == null ? "" : number(rate.savedByChoice(), unit)));
        }
    }

    private static String number(EstimatedConsumption amounts, String unit) {
        Double amount = amounts.byUnit().get(unit);
        return amount == null || !Double.isFinite(amount)
                ? ""
                : BigDecimal.valueOf(amount)
                        .round(DIGITS)
                        .setScale(MAX_DECIMALS, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString();
    }

    private static String time(@Nullable Instant at) {
        return at == null ? "" : at.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Escapes a cell so that a spreadsheet does not interpret it as a formula. */
    private static String asText(String cell) {
        return cell.isEmpty() || Character.isLetterOrDigit(cell.charAt(0)) ? cell : "'" + cell;
    }
}
