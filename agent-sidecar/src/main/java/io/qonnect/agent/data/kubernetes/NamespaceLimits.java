package io.qonnect.agent.data.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Fits the containers of a Job for data to the LimitRanges and ResourceQuotas of their namespace. A container gets a
 * limit only where one is required, because a limit can lengthen the pause or end restic.
 */
final class NamespaceLimits {
    private final List<JsonNode> ranges;
    private final List<JsonNode> quotas;

    /** The resources that can be limited. All amounts are in the unit of {@link #parse}. */
    private enum Resource {
        cpu(1_000, 10, "m"),
        memory(1L << 30, 32L << 20, "");

        /** The limits for the container that runs restic, and for one that only pulls an image. */
        private final long forMover;

        private final long forPull;
        private final String unit;

        Resource(long forMover, long forPull, String unit) {
            this.forMover = forMover;
            this.forPull = forPull;
            this.unit = unit;
        }

        long parse(JsonNode quantity) {
            String text = quantity.asText();
            return (this == cpu ? KubernetesQuantityParser.millis(text) : KubernetesQuantityParser.units(text))
                    .value()
                    .orElse(0L);
        }
    }

    NamespaceLimits(List<JsonNode> limitRanges, List<JsonNode> quotas) {
        this.ranges = limitRanges.stream()
                .flatMap(range -> range.at("/spec/limits").valueStream())
                .filter(limit -> limit.path("type").asText().equals("Container"))
                .toList();
        this.quotas = quotas;
    }

    /** Reads the limits of a namespace. An agent that may not list them assumes that there are none. */
    static NamespaceLimits read(MemberClusterApi api, String namespace) throws ApiFailure {
        try {
            return new NamespaceLimits(
                    api.list("v1", "LimitRange", namespace, ""), api.list("v1", "ResourceQuota", namespace, ""));
        } catch (ApiFailure failure) {
            if (!failure.lacksPermission()) {
                throw failure;
            }
            return new NamespaceLimits(List.of(), List.of());
        }
    }

    /** Changes the requests and limits of a Job's containers in place. */
    void applyTo(ObjectNode job) {
        for (JsonNode container : job.at("/spec/template/spec/containers")) {
            for (Resource resource : Resource.values()) {
                fit((ObjectNode) container, resource);
            }
        }
    }

    private void fit(ObjectNode container, Resource resource) {
        long wanted = resource.parse(container.at("/resources/requests").path(resource.name()));
        long min = amounts("min", resource).max().orElse(0);
        long request = Math.max(wanted, min);
        OptionalLong ratio = ranges.stream()
                .map(range -> range.path("maxLimitRequestRatio").path(resource.name()))
                .filter(JsonNode::isValueNode)
                .mapToLong(Resource.cpu::parse)
                .min();
        if (ratio.isPresent()) {
            request =
                    Math.max(request, amounts("defaultRequest", resource).max().orElse(0));
        }
        if (ratio.isPresent() || requiresLimit(resource)) {
            boolean runsRestic = container.path("name").asText().equals(MoverJobRenderer.CONTAINER);
            long limit = Math.min(
                    Math.max(runsRestic ? resource.forMover : resource.forPull, request),
                    amounts("max", resource).min().orElse(Long.MAX_VALUE));
            // a pod of several containers may request more than one container can
            request = Math.min(request, limit);
            if (ratio.isPresent() && request > 0) {
                limit = Math.min(limit, (long) (request * (ratio.getAsLong() / 1000.0)));
            }
            container.withObject("/resources/limits").put(resource.name(), limit + resource.unit);
        }
        if (request != wanted) {
            container.withObject("/resources/requests").put(resource.name(), request + resource.unit);
        }
    }

    /** Whether a container without a limit would be refused, or get a default that may be below its request. */
    private boolean requiresLimit(Resource resource) {
        return amounts("default", resource).findAny().isPresent()
                || quotas.stream().anyMatch(quota -> quota.at("/spec/hard").has("limits." + resource));
    }

    private LongStream amounts(String field, Resource resource) {
        return ranges.stream()
                .map(range -> range.path(field).path(resource.name()))
                .filter(JsonNode::isValueNode)
                .mapToLong(resource::parse);
    }
}
