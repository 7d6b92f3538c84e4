package io.qonnect.cli.command.inspect;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.backtest.BacktestWorkload;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.DataRateParser;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.quantity.PriceUnitParser;
import io.qonnect.kb.reading.LenientMetricValueParser;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code backtest} that describe a workload, so that the answer is in money or kilograms per year. */
final class WorkloadOptions {
    /** The usual price of a GB between two cloud regions, in each of {@link #CURRENCIES_OF_DEFAULT}. */
    private static final double DEFAULT_EGRESS_PRICE = 0.02;

    private static final Set<String> CURRENCIES_OF_DEFAULT = Set.of("USD", "EUR", "GBP", "CHF");
    private static final double MIN = 0.001;
    private static final double MAX = 1_000_000;

    @Option(
            names = "--cores",
            paramLabel = "NUMBER",
            description = "The cores of a workload; adds the answer in money or kilograms per year.")
    @Nullable
    Double cores;

    @Option(
            names = "--watts-per-core",
            paramLabel = "NUMBER",
            description = "What a core draws, with its share of idle power and cooling; default 10.")
    @Nullable
    Double wattsPerCore;

    @Option(
            names = "--node-cores",
            paramLabel = "NUMBER",
            description = "The cores of the node whose price is in the files; needed for cost.node.")
    @Nullable
    Double nodeCores;

    @Option(
            names = "--traffic",
            paramLabel = "RATE",
            description =
                    "What the workload exchanges with something that stays in the best fixed zone, such as 50kB/s or 20GB/day.")
    @Nullable
    String traffic;

    @Option(
            names = "--egress-price",
            paramLabel = "PRICE",
            description = "The price of traffic between zones, such as 0.09USD/GB; default 0.02 per GB.")
    @Nullable
    String egressPrice;

    /** Validates the flags for a metric and its unit; null = no workload is given. */
    @Nullable
    BacktestWorkload workload(String metricId, String unit) {
        if (cores == null) {
            if (wattsPerCore != null || nodeCores != null || traffic != null || egressPrice != null) {
                throw RequestFailed.usage(
                        "--traffic, --egress-price, --watts-per-core and --node-cores describe a workload. Give its size too, as in --cores 16.");
            }
            return null;
        }
        Metric metric = Metric.byId(metricId)
                .filter(BacktestWorkload.METRICS::contains)
                .orElseThrow(() -> RequestFailed.usage("--cores needs a metric that is charged by cores: "
                        + DidYouMean.joinWithOr(BacktestWorkload.METRICS.stream()
                                .map(Metric::id)
                                .toList()) + "."));
        if ((metric == Metric.COST) == (nodeCores == null)) {
            throw RequestFailed.usage(
                    nodeCores == null
                            ? "The values are prices of a node. Say how many cores it has, as in --node-cores 2."
                            : "--node-cores is only for --metric cost.node. Leave it out.");
        }
        if (wattsPerCore != null && (metric == Metric.COST || metric == Metric.CORE_COST)) {
            throw RequestFailed.usage(
                    "--watts-per-core has no effect on the price of nodes, which includes their electricity. Leave it out.");
        }
        double bytesPerSecond = traffic == null ? 0 : valueOf("--traffic", DataRateParser.parse(traffic));
        String currency = metric.isMoney()
                ? PriceUnitParser.currency(valueOf("--unit", LenientMetricValueParser.parse(metricId, "1 " + unit))
                        .unit())
                : null;
        return new BacktestWorkload(
                inRange("--cores", cores),
                wattsPerCore == null ? null : inRange("--watts-per-core", wattsPerCore),
                nodeCores == null ? 1 : inRange("--node-cores", nodeCores),
                bytesPerSecond,
                price(currency));
    }

    /**
     * Returns the price of traffic; null = it is neither given nor needed.
     *
     * @param currency that of the series; null = its values are not money
     */
    private @Nullable Amount price(@Nullable String currency) {
        Amount price = egressPrice == null
                ? null
                : valueOf("--egress-price", LenientMetricValueParser.parse(Metric.EGRESS.id(), egressPrice));
        if (price == null && (currency == null || CURRENCIES_OF_DEFAULT.contains(currency))) {
            return new Amount(DEFAULT_EGRESS_PRICE, Objects.requireNonNullElse(currency, "USD") + "/GB");
        }
        if (price == null
                ? traffic != null
                : currency != null && !PriceUnitParser.currency(price.unit()).equals(currency)) {
            throw RequestFailed.usage(
                    "The values are in " + currency + ", so --egress-price must be a price in " + currency + "/GB.");
        }
        return price;
    }

    private static <T> T valueOf(String flag, ParsedQuantity<T> parsed) {
        return parsed.value().orElseThrow(() -> RequestFailed.usage(flag + " " + parsed.problem() + "."));
    }

    private static double inRange(String flag, double value) {
        if (value >= MIN && value <= MAX) {
            return value;
        }
        throw RequestFailed.usage(flag + " is " + value + "; it must be a number from 0.001 to 1000000.");
    }
}
