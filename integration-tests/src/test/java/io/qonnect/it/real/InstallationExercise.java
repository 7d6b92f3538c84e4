package io.qonnect.it.real;

import static io.qonnect.it.real.InstallationSite.CLOUD;
import static io.qonnect.it.real.InstallationSite.CLUSTERS;
import static io.qonnect.it.real.InstallationSite.EDGE;
import static io.qonnect.it.real.InstallationSite.FOG;
import static io.qonnect.it.real.UserShell.print;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.store.MoveCollector.Move;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes prices, breaks clusters and publishes versions while users call the shop's entry, and reports what they saw. */
final class InstallationExercise implements AutoCloseable {
    private static final int REQUESTS_PER_SECOND = 20;
    private static final Set<String> CHEAP_AT_FIRST = Set.of(CLOUD, FOG);
    private static final Set<String> CHEAP_LATER = Set.of(FOG, EDGE);

    private record Step(String name, Runnable action) {}

    private final RecommendedInstallation installation;
    private final ShopTenant shop;
    private final LedgerTenant ledger;
    private final LostCallInvestigator investigator;
    private final TrafficGenerator users;
    private final List<String> stepReports = new ArrayList<>();
    private final long begun;

    InstallationExercise(RecommendedInstallation installation, ShopTenant shop, LedgerTenant ledger) {
        this.installation = installation;
        this.shop = shop;
        this.ledger = ledger;
        shop.awaitServingIn(CHEAP_AT_FIRST);
        RealCluster entry = installation.site.cluster(CLOUD);
        int port = shop.entryPort();
        investigator = new LostCallInvestigator(entry, ShopTenant.APPLICATION.namespace(), ShopTenant.WEB, port);
        installation.await(
                "the entry leads to a pod", () -> !investigator.rules().isEmpty());
        begun = System.nanoTime();
        users = TrafficGenerator.at(entry.nodes().get(0).address(), "shop.example.org", port, "/", REQUESTS_PER_SECOND);
        users.onFailure(investigator::investigate);
    }

    /** Publishes the prices with which the shop runs in the cloud and the fog. */
    static void publishFirstPrices(RecommendedInstallation installation) {
        Map.of(CLOUD, "0.10", FOG, "0.15", EDGE, "0.30")
                .forEach((cluster, price) -> publishPrice(installation, cluster, price));
    }

    private static void publishPrice(RecommendedInstallation installation, String cluster, String price) {
        installation.operator.run("qonnect publish-reading --cluster %s --calendar --valid-for 24h cost.node '%s USD/h'"
                .formatted(cluster, price));
    }

    /** Takes every step once, and then repeats the steps until the time is over. */
    void run(Duration atLeast) {
        List<Step> steps = List.of(
                new Step("the cloud's price rises", () -> changeCloudPrice("0.90", CHEAP_LATER)),
                new Step("a cluster is killed and returns", this::killCalledCluster),
                new Step("the database's cluster is drained", this::drainDatabaseCluster),
                new Step("a key is rotated", this::rotateKey),
                new Step("a bad version is published", this::publishBadVersion),
                new Step("the cloud's price falls", () -> changeCloudPrice("0.10", CHEAP_AT_FIRST)));
        for (int i = 0; i < steps.size() || System.nanoTime() - begun < atLeast.toNanos(); i++) {
            take(steps.get(i % steps.size()));
        }
    }

    private void take(Step step) {
        print("== " + step.name());
        long from = System.nanoTime();
        step.action().run();
        shop.awaitRest();
        ledger.client.awaitWrite();
        long to = System.nanoTime();
        TrafficSummary seen = users.between(from, to);
        String report = String.format(
                Locale.ROOT,
                "%s, %.0f s: %d of %d requests failed %s, at most %.1f s without an answer; writes paused for at most %.1f s",
                step.name(),
                (to - from) / 1e9,
                seen.failed().size(),
                seen.asked(),
                countCauses(investigator.lostCalls().stream()
                        .filter(call -> seen.failed().contains(call.request()))
                        .toList()),
                seen.longestSilence().toMillis() / 1e3,
                ledger.client.longestPauseSince(from).toMillis() / 1e3);
        print(report);
        stepReports.add(report);
    }

    private void changeCloudPrice(String price, Set<String> cheapest) {
        publishPrice(installation, CLOUD, price);
        shop.awaitServingIn(cheapest);
    }

    /** Kills the cluster to which the entry sends its calls, and starts it again when the shop has replaced its copy. */
    private void killCalledCluster() {
        Set<String> called = investigator.endpointsAt(System.nanoTime());
        String victim = CHEAP_LATER.stream()
                .filter(cluster -> !Collections.disjoint(called, shop.podAddresses(cluster)))
                .findFirst()
                .orElseThrow();
        print("killing " + victim + "; the database is in " + ledger.home());
        investigator.expectDead(shop.podAddresses(victim));
        installation.site.cluster(victim).kill();
        shop.awaitServingIn(allBut(victim));
        users.awaitNoFailures(RealFederation.PATIENCE);
        investigator.expectNoneDead();
        installation.site.cluster(victim).restart();
        installation.awaitClusters();
        shop.awaitServingIn(CHEAP_LATER);
    }

    private void drainDatabaseCluster() {
        String home = ledger.home();
        installation.operator.run("""
                qonnect whatif --drain %1$s
                qonnect drain %1$s --wait --timeout 8m
                """.formatted(home));
        assertThat(ledger.home()).isNotEqualTo(home);
        shop.awaitServingIn(allBut(home));
        installation.operator.run("qonnect uncordon " + home);
        shop.awaitServingIn(CHEAP_LATER);
    }

    private void rotateKey() {
        installation.rotateKey();
        shop.publishNewPassword();
    }

    private void publishBadVersion() {
        shop.publishBadVersion();
        shop.publishNewPassword();
    }

    private static Set<String> allBut(String cluster) {
        return CLUSTERS.stream().filter(other -> !other.equals(cluster)).collect(Collectors.toSet());
    }

    /** Ends the requests, and prints every failed one and every move with its cause. */
    void report() {
        users.close();
        long ended = System.nanoTime();
        TrafficSummary seen = users.between(begun, ended);
        List<LostCall> lost = investigator.lostCalls();
        lost.forEach(call -> print("failed request: " + call.text()));
        moves().forEach(move -> print("move: %s %s from %s to %s, %s: %s"
                .formatted(move.at(), move.component(), move.from(), move.to(), move.cause(), move.why())));
        stepReports.forEach(report -> print("step: " + report));
        print("in %s s, %s of %s requests failed %s, and there were %s moves"
                .formatted(
                        Duration.ofNanos(ended - begun).toSeconds(),
                        seen.failed().size(),
                        seen.asked(),
                        countCauses(lost),
                        moves().size()));
    }

    /** Asserts that every failed request and every move has a cause. */
    void assertCauses() {
        TrafficSummary seen = users.between(begun, System.nanoTime());
        List<LostCall> lost = investigator.lostCalls();
        assertThat(lost).hasSameSizeAs(seen.failed());
        assertThat(lost)
                .filteredOn(call -> call.cause() == LostCall.Cause.UNKNOWN)
                .extracting(LostCall::text)
                .isEmpty();
        assertThat(moves())
                .isNotEmpty()
                .allSatisfy(move -> assertThat(move.why()).isNotBlank());
    }

    private List<Move> moves() {
        return Stream.of(ShopTenant.APPLICATION, LedgerTenant.APPLICATION)
                .flatMap(application -> installation.view().moves(application).stream())
                .filter(move -> move.from() != null)
                .toList();
    }

    private static Map<LostCall.Cause, Long> countCauses(List<LostCall> calls) {
        return calls.stream().collect(Collectors.groupingBy(LostCall::cause, TreeMap::new, Collectors.counting()));
    }

    @Override
    public void close() {
        users.close();
        investigator.close();
    }
}
