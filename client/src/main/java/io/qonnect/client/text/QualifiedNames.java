package io.qonnect.client.text;

import io.qonnect.kb.name.AppKey;

/**
 * Formats names as {@code kind/name}, as {@code kubectl -o name} does. An application is always written as
 * {@code application/namespace/name}, because commands would parse two parts as {@code namespace/name}.
 */
public final class QualifiedNames {
    private QualifiedNames() {}

    public static String application(AppKey key) {
        return "application/" + key;
    }

    public static String component(AppKey application, String component) {
        return "component/" + application + "/" + component;
    }

    public static String cluster(String cluster) {
        return "cluster/" + cluster;
    }

    public static String lead(String lead) {
        return "lead/" + lead;
    }
}
