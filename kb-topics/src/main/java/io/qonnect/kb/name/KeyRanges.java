package io.qonnect.kb.name;

import java.util.Map;
import java.util.NavigableMap;

/** Selects the entries of one namespace or application from a sorted map, without visiting the other entries. */
public final class KeyRanges {
    private static final String FIRST_NAME = "0";
    private static final String LAST_NAME = "z".repeat(DnsLabel.MAX_LENGTH);

    private KeyRanges() {}

    public static <V> Map<AppKey, V> applicationsIn(String namespace, NavigableMap<AppKey, V> all) {
        return DnsLabel.is(namespace)
                ? all.subMap(new AppKey(namespace, FIRST_NAME), true, new AppKey(namespace, LAST_NAME), true)
                : Map.of();
    }

    public static <V> Map<ComponentKey, V> componentsIn(String namespace, NavigableMap<ComponentKey, V> all) {
        return DnsLabel.is(namespace)
                ? between(new AppKey(namespace, FIRST_NAME), new AppKey(namespace, LAST_NAME), all)
                : Map.of();
    }

    public static <V> Map<ComponentKey, V> componentsOf(AppKey application, NavigableMap<ComponentKey, V> all) {
        return between(application, application, all);
    }

    private static <V> Map<ComponentKey, V> between(AppKey first, AppKey last, NavigableMap<ComponentKey, V> all) {
        return all.subMap(first.component(FIRST_NAME), true, last.component(LAST_NAME), true);
    }
}
