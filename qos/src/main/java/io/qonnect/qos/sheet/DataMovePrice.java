package io.qonnect.qos.sheet;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.data.TransferForecast;
import io.qonnect.kb.quantity.PriceUnitParser;
import io.qonnect.kb.score.EgressPrices;
import io.qonnect.qos.objective.AmountFormatter;
import io.qonnect.qos.objective.RawObjectiveValue;
import io.qonnect.qos.reading.ReadingSeries;
import io.qonnect.qos.sheet.ScoredCluster.ObjectiveScore;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The price of moving a component together with its data: the time in two clusters, the pause, and the traffic that
 * leaves the source. Traffic counts only in the objective {@code cost}, and only where a cluster states its price.
 */
final class DataMovePrice {
    private static final double BYTES_PER_GIGABYTE = 1e9;

    private final TransferForecast forecast;
    private final Duration cooldown;
    private final String present;
    private final Map<String, ClusterProfile> profiles = new HashMap<>();
    private final String currency;

    /**
     * The compared cost of the present cluster, divided by what the component's own pods cost there. Rankings other than
     * {@code Proportional} compare whole nodes. NaN = traffic cannot be set against that cost.
     */
    private final double scale;

    private final boolean weighsCost;

    DataMovePrice(ScoreRequest request, ComponentSpec component, ScoredCluster present, TransferForecast forecast) {
        this.forecast = forecast;
        this.cooldown = Duration.ofSeconds(DataSpec.cooldownSeconds(request.spec()));
        this.present = present.cluster();
        request.profiles().forEach(profile -> profiles.put(profile.cluster(), profile));
        Optional<ObjectiveScore> cost = present.parts().stream()
                .filter(part -> part.objective().equals(Objective.cost))
                .findFirst();
        this.weighsCost = cost.isPresent();
        this.currency =
                cost.map(part -> PriceUnitParser.currency(part.raw().unit())).orElse("");
        this.scale = cost.map(part -> scale(
                        part.raw(),
                        part.model()
                                .of(
                                        List.of(profile(this.present)),
                                        request.demandOf(component).comparedBy(RankingAlgorithm.Proportional))
                                .get(0)))
                .orElse(Double.NaN);
    }

    private static double scale(RawObjectiveValue compared, RawObjectiveValue own) {
        double scale = compared.comparable() == own.comparable() ? 1 : compared.comparable() / own.comparable();
        return Double.isFinite(scale) && scale > 0 ? scale : Double.NaN;
    }

    /** Returns the time in which a move must pay for itself: the cooldown, or as far as values are forecast. */
    private Duration payback() {
        return Collections.max(List.of(cooldown, ReadingSeries.HORIZON));
    }

    /** Returns what {@link MoveSavingsEstimator} charges for a move. */
    MoveSavingsEstimator.Charge charge() {
        return new MoveSavingsEstimator.Charge(
                Duration.ofSeconds(forecast.seconds()),
                Duration.ofSeconds(forecast.pauseSeconds()),
                cooldown,
                payback(),
                this::traffic);
    }

    /** Returns why a gain does not justify the move to a cluster, as the end of a sentence. */
    String whyNotPaid(String destination) {
        return Double.isNaN(traffic(present, destination))
                ? "the price of the traffic that leaves " + present + " cannot be compared with the component's cost."
                : describe(destination) + " would not pay within " + span(payback()) + ".";
    }

    /** Returns the price of the traffic on the scale of the compared costs; NaN = it is not known. */
    private double traffic(String source, String destination) {
        return egress(source, destination)
                .filter(price -> weighsCost && !Objects.equals(price.perGigabyte(), 0.0))
                .map(price -> price.currency().equals(currency) ? scale * money(price) : Double.NaN)
                .orElse(0.0);
    }

    private Optional<EgressPrices.Price> egress(String source, String destination) {
        return EgressPrices.of(profile(source)).to(EgressPrices.of(profile(destination)));
    }

    private double money(EgressPrices.Price price) {
        return Objects.requireNonNullElse(price.perGigabyte(), Double.NaN) * forecast.bytes() / BYTES_PER_GIGABYTE;
    }

    private ClusterProfile profile(String cluster) {
        return Objects.requireNonNull(profiles.get(cluster));
    }

    /** Returns a phrase such as {@code moving about 93.1 GiB (2 h in both clusters, a pause of 40 s, 9 EUR for traffic)}. */
    String describe(String destination) {
        String traffic = egress(present, destination)
                .filter(price -> money(price) > 0)
                .map(price -> ", " + AmountFormatter.brief(money(price), price.currency()) + " for traffic")
                .orElse("");
        return "moving about " + AmountFormatter.brief((double) forecast.bytes(), "B") + " ("
                + span(Duration.ofSeconds(forecast.seconds())) + " in both clusters, a pause of "
                + span(Duration.ofSeconds(forecast.pauseSeconds())) + traffic + ")";
    }

    private static String span(Duration time) {
        if (time.toMinutes() < 3) {
            return time.toSeconds() + " s";
        }
        return time.toHours() < 2 ? time.toMinutes() + " min" : AmountFormatter.brief(time.toMinutes() / 60.0, "h");
    }
}
