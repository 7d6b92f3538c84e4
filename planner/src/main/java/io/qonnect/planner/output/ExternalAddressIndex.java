package io.qonnect.planner.output;

import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects the outside addresses that applications declare they call, such as {@code db.example.com:5432}, so that
 * agents can measure the round-trip times to them.
 */
final class ExternalAddressIndex {
    private final Map<AppKey, Set<String>> byApplication = new HashMap<>();

    /** Sets the addresses of an application. Returns whether they changed. */
    boolean put(AppKey application, Set<String> addresses) {
        Set<String> before =
                addresses.isEmpty() ? byApplication.remove(application) : byApplication.put(application, addresses);
        return !addresses.equals(before == null ? Set.of() : before);
    }

    /** Returns all addresses, ordered by the number of applications that name them, highest first. */
    List<String> all() {
        Map<String, Integer> users = new TreeMap<>();
        byApplication
                .values()
                .forEach(addresses -> addresses.forEach(address -> users.merge(address, 1, Integer::sum)));
        return users.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }
}
