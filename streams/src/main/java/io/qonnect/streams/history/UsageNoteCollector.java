package io.qonnect.streams.history;

import io.qonnect.kb.history.UsageNotes;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.qos.charge.Charge;
import io.qonnect.qos.traffic.TrafficCharge;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects which values of a period were unknown, estimated or stale, and which clusters were left behind. */
final class UsageNoteCollector {
    private static final String TRAFFIC = "traffic";

    private final Map<String, Set<String>> unknown = new TreeMap<>();
    private final Map<String, Set<String>> estimated = new HashMap<>();
    private final Map<String, Set<String>> stale = new HashMap<>();
    private final Set<String> leftElastic = new HashSet<>();
    private final Set<String> leftInelastic = new HashSet<>();
    private final Set<String> fixedEstimated = new HashSet<>();
    private boolean spread;

    /** Notes what the charge in a cluster lacks or rests on, and returns that charge. */
    Charge noted(String cluster, Charge charge) {
        EstimatedConsumption amounts = charge.total();
        if (amounts.money().isEmpty()) {
            add(unknown, Charge.Quantity.money.name(), cluster);
        }
        if (amounts.wattHours() == null) {
            add(unknown, Charge.Quantity.energy.name(), cluster);
        }
        if (amounts.grams() == null) {
            add(unknown, Charge.Quantity.carbon.name(), cluster);
        }
        charge.estimated().forEach(quantity -> add(estimated, quantity.name(), cluster));
        charge.stale().forEach(quantity -> add(stale, quantity.name(), cluster));
        return charge;
    }

    /** Notes the clusters that have no price for what they send, and returns the charge. */
    TrafficCharge noted(TrafficCharge charge, RunningComponent caller) {
        charge.unpriced().forEach(cluster -> add(unknown, TRAFFIC, caller.nameOf(cluster)));
        return charge;
    }

    void noteLeftBehind(String cluster, boolean elastic) {
        (elastic ? leftElastic : leftInelastic).add(cluster);
    }

    void noteSpread() {
        spread = true;
    }

    void noteCandidates(ChargeTable table) {
        table.estimated().forEach(quantity -> fixedEstimated.add(quantity.name()));
    }

    private static void add(Map<String, Set<String>> notes, String quantity, String cluster) {
        notes.computeIfAbsent(quantity, absent -> new TreeSet<>()).add(cluster);
    }

    Map<String, Set<String>> unknown() {
        return unknown;
    }

    UsageNotes notes() {
        return new UsageNotes(estimated, stale, leftElastic, leftInelastic, fixedEstimated, Set.of(), Set.of(), spread);
    }
}
