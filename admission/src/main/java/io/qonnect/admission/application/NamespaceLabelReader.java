package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.SidecarInjection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads {@code spec.namespaceLabels}. Other labels than Istio's are refused, since they could lift pod security or open a neighbour's NetworkPolicy. */
final class NamespaceLabelReader {

    private NamespaceLabelReader() {}

    static Map<String, String> read(LocatedValue spec, ValueChecks checks) {
        Map<String, String> labels = new TreeMap<>();
        spec.field("namespaceLabels").filter(checks::isObject).ifPresent(at -> {
            checks.fields(at, SidecarInjection.NAMESPACE_LABELS, List.of());
            at.field(SidecarInjection.ENABLED)
                    .flatMap(value ->
                            checks.oneOf(value, new TreeMap<>(Map.of("enabled", "enabled", "disabled", "disabled"))))
                    .ifPresent(value -> labels.put(SidecarInjection.ENABLED, value));
            at.field(SidecarInjection.REVISION)
                    .flatMap(checks::dnsLabel)
                    .ifPresent(value -> labels.put(SidecarInjection.REVISION, value));
        });
        return labels;
    }
}
