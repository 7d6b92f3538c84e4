package io.qonnect.gateway.api;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.SavingsMonth;
import io.qonnect.client.store.usage.UsageHistoryAggregator;
import io.qonnect.gateway.access.NamespaceSet;
import io.qonnect.gateway.model.HistoryModel;
import io.qonnect.kb.history.UsageNotes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The API operations that report what applications have used and saved. */
final class SavingsQueryHandlers {
    private static final Duration DEFAULT_SPAN = Duration.ofDays(7);
    private static final int CACHED_SUMS = 8;

    private final HistoryModel historyModel;

    /**
     * Caches the computed savings. Every open overview page requests them repeatedly, although the history changes only
     * every five minutes.
     */
    private final Cache<SumKey, Savings> sums =
            Caffeine.newBuilder().maximumSize(CACHED_SUMS).build();

    private record SumKey(
            Instant since, boolean month, NamespaceSet viewed, Optional<String> namespace, long historyOffset) {}

    /**
     * The estimated consumption and savings of applications.
     *
     * @param baseline what the consumption is compared with
     * @param countedFrom start of the first usage total that is included; null = none is included
     * @param countedUntil end of the last usage total that is included; null = none is included
     * @param period the length of each item of {@code periods}: {@code hour} or {@code day}
     * @param unknown for each of {@code money}, {@code energy}, {@code carbon} and {@code traffic}, the clusters whose value was missing
     *     at some time
     */
    record SavingsReport(
            boolean estimates,
            String baseline,
            Instant since,
            @Nullable Instant countedFrom,
            @Nullable Instant countedUntil,
            Savings.Line total,
            List<Savings.Line> namespaces,
            ResultPage<Savings.Line> applications,
            String period,
            List<UsageHistoryAggregator.Period> periods,
            Map<String, Set<String>> unknown,
            UsageNotes notes,
            List<SavingsMonth> months) {}

    SavingsQueryHandlers(HistoryModel historyModel) {
        this.historyModel = historyModel;
    }

    /**
     * Returns the summed savings of the applications that a request selects. The start time is rounded down to a
     * minute.
     */
    private Savings since(Instant time, ApiRequest request) {
        return sums.get(
                key(time, false, request),
                key -> historyModel.history(history -> history.savings(key.since(), request::includes)));
    }

    /** Returns the sums of the last hours or days, with the rates of the last month. */
    Savings recent(Instant since, ApiRequest request) {
        Savings month = sums.get(
                key(request.now(), true, request),
                key -> historyModel.history(history -> history.lastMonth(request.now(), request::includes)));
        return since(since, request).withRatesOf(month);
    }

    private Savings asked(ApiRequest request) {
        Instant since = request.since(DEFAULT_SPAN);
        return request.flag("ratesOfMonth") || request.text("since").isEmpty()
                ? recent(since, request)
                : since(since, request);
    }

    private SumKey key(Instant time, boolean month, ApiRequest request) {
        return new SumKey(
                time.truncatedTo(ChronoUnit.MINUTES),
                month,
                request.rights().view(),
                request.text("namespace"),
                historyModel.historyOffset());
    }

    ApiReply report(ApiRequest request) {
        Instant since = request.since(DEFAULT_SPAN);
        Savings savings = asked(request);
        boolean hourly = !since.isBefore(request.now().minus(UsageHistoryAggregator.HOURLY));
        return ApiReply.json(new SavingsReport(
                savings.estimates(),
                savings.baseline(),
                savings.since(),
                savings.countedFrom(),
                savings.countedUntil(),
                savings.total(),
                savings.namespaces(),
                ResultPage.of(request, savings.applications().stream(), Savings.Line::name),
                hourly ? "hour" : "day",
                historyModel.history(history -> history.periods(
                        savings.since(), request::includes, hourly ? ChronoUnit.HOURS : ChronoUnit.DAYS)),
                savings.unknown(),
                savings.notes(),
                savings.months()));
    }

    /** Returns the savings as CSV, with a row for each quantity of each application, namespace, or month and namespace. */
    ApiReply csv(ApiRequest request) {
        SavingsCsvWriter.Grouping by = request.text("by")
                .map(text -> Arrays.stream(SavingsCsvWriter.Grouping.values())
                        .filter(one -> one.name().equals(text))
                        .findFirst()
                        .orElseThrow(() -> request.invalidParameter("by", "application, namespace or month")))
                .orElse(SavingsCsvWriter.Grouping.application);
        return ApiReply.text("text/csv", SavingsCsvWriter.text(asked(request), by))
                .with("Content-Disposition", "attachment; filename=\"savings.csv\"");
    }
}
