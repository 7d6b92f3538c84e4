package io.qonnect.agent.reconcile.links;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.kb.application.TrafficRule;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the state of this cluster's Istio on which links depend. */
final class IstioInspector {

    /** The time within which proxies find an istiod that has returned. Envoy waits up to 30 s between attempts ({@code RetryMaxDelayMs}). */
    private static final Duration RECONNECTION = Duration.ofSeconds(40);

    private static final String ISTIOD = "app=istiod";
    private static final String ROOT_NAMESPACE = "istio-system";

    private final MemberClusterApi api;
    private final InstantSource clock;

    IstioInspector(MemberClusterApi api, InstantSource clock) {
        this.api = api;
        this.clock = clock;
    }

    /** Fails while proxies may not learn of changes. An istiod outside the cluster cannot be seen, and is assumed to work. */
    void requireIstiod() throws ApiFailure {
        if (api.list("apps/v1", "Deployment", "", ISTIOD).isEmpty()) {
            return;
        }
        Optional<Instant> readySince = api.list("v1", "Pod", "", ISTIOD).stream()
                .filter(pod -> !KubeObjects.isBeingDeleted(pod))
                .flatMap(pod -> pod.at("/status/conditions").valueStream())
                .filter(condition -> condition.path("type").asText().equals("Ready")
                        && condition.path("status").asText().equals("True"))
                .map(condition ->
                        Instant.parse(condition.path("lastTransitionTime").asText(Instant.EPOCH.toString())))
                .min(Comparator.naturalOrder());
        if (readySince.isEmpty()) {
            throw new ApiFailure(
                    503,
                    "IstiodUnavailable",
                    "istiod has no ready pod, so proxies keep their old endpoints. Moves wait until it is back");
        }
        if (readySince.get().plus(RECONNECTION).isAfter(clock.instant())) {
            throw new ApiFailure(
                    503,
                    "IstiodUnavailable",
                    "istiod has only just started. Moves wait " + RECONNECTION.toSeconds()
                            + " s for the proxies to connect");
        }
    }

    /** Leaves out each default rule that would override a rule of the namespace, or of the whole mesh. */
    List<JsonNode> withoutOverridingRules(List<JsonNode> objects, String namespace) throws ApiFailure {
        if (objects.stream().noneMatch(IstioInspector::isDefaultRule) || !api.hasIstio()) {
            return objects;
        }
        LinkObjectKind kind = LinkObjectKind.DESTINATION_RULE;
        List<TrafficRule> others = new ArrayList<>();
        for (String searched : List.of(namespace, ROOT_NAMESPACE)) {
            for (JsonNode item : api.list(ServedApi.ISTIO_API, kind.kind(), searched, "")) {
                if (!item.at("/metadata/labels").has(Links.LINK)) {
                    ObjectNode rule = item.deepCopy();
                    rule.withObject("/metadata").put("namespace", namespace);
                    others.add(new TrafficRule(
                            rule.put("apiVersion", kind.apiVersion()).put("kind", kind.kind())));
                }
            }
        }
        return objects.stream()
                .filter(object -> !isDefaultRule(object)
                        || others.stream()
                                .noneMatch(rule ->
                                        rule.covers(object.at("/spec/host").asText())))
                .toList();
    }

    private static boolean isDefaultRule(JsonNode object) {
        return object.at("/metadata/labels").has(LinkLabels.DEFAULT_RULE);
    }
}
