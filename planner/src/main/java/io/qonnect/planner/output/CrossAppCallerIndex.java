package io.qonnect.planner.output;

import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Indexes which applications call the Services of which other applications. */
final class CrossAppCallerIndex {
    private final Map<AppKey, Set<AppKey>> providersByCaller = new HashMap<>();
    private final Map<AppKey, Set<AppKey>> callersByProvider = new HashMap<>();

    /**
     * Replaces the set of applications that one application calls.
     *
     * @param hosts the applications whose Services it calls now
     * @return the applications that it calls now or called before, whose cross-cluster routing may have to change
     */
    Set<AppKey> put(AppKey callerApplication, Set<AppKey> hosts) {
        Set<AppKey> before = hosts.isEmpty()
                ? providersByCaller.remove(callerApplication)
                : providersByCaller.put(callerApplication, hosts);
        Set<AppKey> affected = new HashSet<>(hosts);
        for (AppKey host : before == null ? Set.<AppKey>of() : before) {
            affected.add(host);
            callersByProvider.computeIfPresent(host, (key, callerApplications) -> {
                callerApplications.remove(callerApplication);
                return callerApplications.isEmpty() ? null : callerApplications;
            });
        }
        hosts.forEach(host ->
                callersByProvider.computeIfAbsent(host, none -> new TreeSet<>()).add(callerApplication));
        return affected;
    }

    Set<AppKey> callersOf(AppKey host) {
        return callersByProvider.getOrDefault(host, Set.of());
    }

    Set<AppKey> hostsOf(AppKey callerApplication) {
        return providersByCaller.getOrDefault(callerApplication, Set.of());
    }
}
