package io.qonnect.planner.copies.rules.entry;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.link.IpAddressParser;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.RecentState;
import io.qonnect.planner.copies.facts.WithheldSecrets;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Gives every copy of an entry in several clusters the addresses of all that serve. The instances of external-dns cannot
 * merge their records, so each must publish the same list. A lost cluster withdraws nothing; the others do that for it.
 */
public final class DnsTargetRule {
    private DnsTargetRule() {}

    public static void apply(DecisionDraft draft) {
        for (ComponentSpec component : draft.input.spec().components()) {
            if (component.entry() != null) {
                updateTargets(draft, draft.slots.of(component.name()));
            }
        }
    }

    private static void updateTargets(DecisionDraft draft, List<Slot> slots) {
        List<CopyDraft> announced = slots.stream()
                .flatMap(slot -> draft.copiesOf(slot).stream())
                .filter(copy -> !copy.unannounced() && (copy.is(CopyState.Serving) || copy.is(CopyState.Preparing)))
                .toList();
        boolean merges = slots.size() > 1;
        Map<String, String> targets = merges ? targets(draft, announced) : Map.of();
        if (merges
                && (targets.isEmpty() || announced.stream().anyMatch(copy -> mayHaveUnreportedAddress(draft, copy)))) {
            return; // the last list is the best that is known
        }
        announced.stream()
                .filter(copy -> !copy.dnsTargets().equals(targets))
                .filter(copy ->
                        WithheldSecrets.from(draft, copy.slot(), copy.cluster).isEmpty())
                .forEach(copy -> publish(draft, copy, targets));
    }

    /** Whether a copy serves, and its report has a passing gap or is yet to be read by a new lead. */
    private static boolean mayHaveUnreportedAddress(DecisionDraft draft, CopyDraft copy) {
        return copy.is(CopyState.Serving)
                && (!draft.input.facts().isCaughtUp(copy.cluster) || RecentState.hasJustLostAddress(draft, copy));
    }

    /** Returns the addresses of the serving copies, by object. A name can have only one alias, so host names are not merged. */
    private static Map<String, String> targets(DecisionDraft draft, List<CopyDraft> copies) {
        Map<String, List<String>> addresses = new TreeMap<>();
        for (CopyDraft copy : copies) {
            ObservedCopy last = RecentState.lastReport(draft, copy.before);
            if (last != null && copy.is(CopyState.Serving)) {
                last.entries()
                        .forEach((object, own) -> own.forEach(address -> addresses
                                .computeIfAbsent(object, none -> new ArrayList<>())
                                .add(address)));
            }
        }
        Map<String, String> targets = new TreeMap<>();
        addresses.forEach((object, all) -> targets.put(
                object,
                all.stream()
                                .allMatch(address ->
                                        IpAddressParser.canonical(address).isPresent())
                        ? String.join(",", new TreeSet<>(all))
                        : all.get(0)));
        return targets;
    }

    private static void publish(DecisionDraft draft, CopyDraft copy, Map<String, String> targets) {
        copy.setDnsTargets(targets);
        // an entry has no pods, so the newest wish restarts nothing
        draft.update(copy);
        draft.addCause(DecisionCause.AddressChanged, "the addresses of " + copy.component + " have changed");
    }
}
