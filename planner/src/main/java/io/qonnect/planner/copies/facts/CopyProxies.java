package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.SidecarInjection;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tells which workloads have Istio's proxy, by the reports of their copies. */
public final class CopyProxies {

    private CopyProxies() {}

    /** Names a workload that has a proxy in a working copy, and none in the copy that would replace it. */
    public static Optional<String> lostProxy(DecisionDraft draft, CopyDraft successor) {
        Map<String, Boolean> now = of(draft, successor);
        return draft.copiesOf(successor.slot()).stream()
                .filter(old -> old != successor && WorkingCopies.works(draft, old))
                .flatMap(old -> of(draft, old).entrySet().stream()
                        .filter(had -> had.getValue() && !now.getOrDefault(had.getKey(), true))
                        .map(had -> had.getKey().replace('/', ' ') + " has Istio's proxy in " + old.cluster
                                + " and none in " + successor.cluster + "; ask for it under spec.namespaceLabels"))
                .findFirst();
    }

    static Map<String, Boolean> of(DecisionDraft draft, String component) {
        return draft.copiesInAllSlots(component).stream()
                .flatMap(copy -> of(draft, copy).entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Boolean::logicalOr));
    }

    /** Returns which workloads of a copy have a proxy. One that the newest version takes out of the mesh counts as having none. */
    private static Map<String, Boolean> of(DecisionDraft draft, CopyDraft copy) {
        ObservedCopy last = RecentState.lastReport(draft, copy.before);
        Map<String, Boolean> seen = last == null ? Map.of() : last.proxies();
        if (!seen.containsValue(true)) {
            return seen;
        }
        Map<String, Boolean> wanted = new TreeMap<>(seen);
        draft.input
                .spec()
                .component(copy.component)
                .ifPresent(spec -> SidecarInjection.workloads(spec)
                        .filter(workload -> !SidecarInjection.of(workload, spec).orElse(true))
                        .forEach(workload -> wanted.replace(ObjectIds.of(workload), false)));
        return wanted;
    }
}
