package io.qonnect.planner.lead;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.ServiceLevel;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.TrialMove;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.reading.ServiceReading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A lead with three clusters, and the readings of the component front. */
final class ServiceLevelFixture {
    static final int WINDOW = 10;
    static final ServiceLevel LEVEL =
            new ServiceLevel(Map.of(ServiceReading.LATENCY, 200.0, ServiceReading.ERRORS, 0.01), WINDOW);
    static final String SHEET = "front a=0.9 b=0.5 c=0.4";

    LeadFixture lead = new LeadFixture();

    ServiceLevelFixture() {
        List.of("a", "b", "c").forEach(lead::cluster);
    }

    static ComponentSpec front() {
        return Bookinfo.component("front", Tier.edge).withServiceLevel(LEVEL);
    }

    static SpecBuilder wish(ComponentSpec component) {
        return new SpecBuilder().component(component).only(Objective.energy);
    }

    void publish(SpecBuilder wish, long generation, String... sheet) {
        lead.wish(ShopWishes.wish(wish, generation));
        lead.sheet(sheet);
        lead.settle();
    }

    /** Delivers a latency reading every two seconds, until the readings span a window. */
    void window(double millis) {
        readings(WINDOW, () -> read(null, ServiceReading.LATENCY, millis));
    }

    void readings(int seconds, Runnable read) {
        read.run();
        for (int passed = 0; passed < seconds; passed += 2) {
            lead.pass(Duration.ofSeconds(2));
            read.run();
        }
    }

    void read(@Nullable String cluster, String metric, double value) {
        read(cluster, metric, value, 3);
    }

    void read(@Nullable String cluster, String metric, double value, long validSeconds) {
        lead.give(new LeadInput.ServiceLevelRead(
                new ServiceReading(LeadFixture.APP.component("front"), cluster, metric, value, validSeconds, "istio")));
        lead.drain();
    }

    /** Kills the lead, and waits until the next lead has received heartbeats from all clusters. */
    void changeLead() {
        lead = new LeadFixture(lead);
        lead.pass(Duration.ofSeconds(2));
    }

    /** Returns the clusters that were chosen for front, in order. */
    List<String> route() {
        List<String> route = new ArrayList<>();
        for (Decision decision : lead.log) {
            ClusterChoice choice = decision.choice("front");
            if (choice != null && (route.isEmpty() || !route.getLast().equals(choice.cluster()))) {
                route.add(choice.cluster());
            }
        }
        return route;
    }

    List<String> steps() {
        TrialMove trial = lead.decision().trials().get("front");
        return trial == null ? List.of() : trial.steps();
    }

    String lastStep() {
        return steps().getLast();
    }
}
