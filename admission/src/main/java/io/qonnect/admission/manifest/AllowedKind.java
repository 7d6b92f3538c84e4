package io.qonnect.admission.manifest;

import io.qonnect.kb.application.manifest.ManifestKind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A kind of object that an application may have.
 *
 * @param apiVersion such as {@code apps/v1}
 * @param kind such as {@code Deployment}
 */
public record AllowedKind(String apiVersion, String kind) {
    /** Returns the built-in kinds in the order in which they are applied. Custom kinds are not listed. */
    public static List<AllowedKind> all() {
        return Arrays.stream(ManifestKind.values())
                .filter(k -> k != ManifestKind.Custom)
                .map(k -> new AllowedKind(k.apiVersion(), k.name()))
                .toList();
    }

    /** The API group; empty for the core one. */
    public String group() {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? "" : apiVersion.substring(0, slash);
    }

    /** Returns the plural resource name, such as {@code networkpolicies}. */
    public String plural() {
        String lower = kind.toLowerCase(Locale.ROOT);
        if (lower.matches(".*[^aeiou]y")) {
            return lower.substring(0, lower.length() - 1) + "ies";
        }
        return lower + (lower.endsWith("s") ? "es" : "s");
    }
}
