package io.qonnect.demand;

import static io.qonnect.demand.AutoscalerDemand.count;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.demand.ObjectDemand.Scaling;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.camel.CamelManifestInspector;
import io.qonnect.kb.camel.CamelTraitEditor;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Estimates the most that one accepted object can ask for, before other objects scale it. */
final class ObjectDemandEstimator {
    private static final String KNATIVE = "autoscaling.knative.dev/";

    /** The seconds after which Camel K ends a run of an integration, unless the trait {@code cron} says otherwise. */
    private static final long CAMEL_RUN_SECONDS = 60;

    private final JsonNode object;
    private final JsonNode spec;

    private ObjectDemandEstimator(JsonNode object) {
        this.object = object;
        this.spec = object.path("spec");
    }

    /** Returns the demand of an object; empty = the object describes no pod and no claim. */
    static Optional<ObjectDemand> of(JsonNode object) {
        return Optional.of(new ObjectDemandEstimator(object).estimate())
                .filter(demand ->
                        !demand.pod().equals(QuotaAmount.NONE) || !demand.once().equals(QuotaAmount.NONE));
    }

    private ObjectDemand estimate() {
        ManifestKind kind =
                ManifestKind.of(object.path("apiVersion").asText(), kind()).orElse(ManifestKind.Custom);
        return switch (kind) {
            case PersistentVolumeClaim -> demand(QuotaAmount.NONE, 0, claim(spec), Scaling.Fixed);
            case Deployment, StatefulSet -> replicated();
            case DaemonSet -> demand(podOf(spec), 1, QuotaAmount.NONE, Scaling.PerNode);
            case Job -> jobs(spec, 1);
            case CronJob -> cronJob();
            case Integration, Pipe -> integration();
            case Custom -> custom();
            default -> demand(QuotaAmount.NONE, 0, QuotaAmount.NONE, Scaling.Fixed);
        };
    }

    /** Estimates a custom kind. One that is not known counts like a StatefulSet, as far as it has the same fields. */
    private ObjectDemand custom() {
        if (CamelManifestInspector.isIntegration(object)) {
            return integration();
        }
        return switch (kind() + "."
                + ManifestKind.group(object.path("apiVersion").asText())) {
            case "ScaledJob.keda.sh" -> jobs(spec.path("jobTargetRef"), AutoscalerDemand.kedaReplicas(spec));
            case "Service.serving.knative.dev", "Configuration.serving.knative.dev" -> {
                JsonNode annotations = spec.at("/template/metadata/annotations");
                boolean bounded = knativeCount(annotations, "max-scale", "maxScale") > 0;
                yield demand(
                        podOf(spec),
                        knativePods(annotations),
                        QuotaAmount.NONE,
                        bounded ? Scaling.Fixed : Scaling.Unbounded);
            }
            default -> replicated();
        };
    }

    private ObjectDemand replicated() {
        QuotaAmount pod = spec.path("volumeClaimTemplates")
                .valueStream()
                .map(template -> claim(template.path("spec")))
                .reduce(podOf(spec), QuotaAmount::plus);
        return demand(pod, count(spec.path("replicas"), 1), QuotaAmount.NONE, Scaling.Replicas);
    }

    private ObjectDemand cronJob() {
        JsonNode job = spec.at("/jobTemplate/spec");
        boolean overlaps = spec.path("concurrencyPolicy").asText("Allow").equals("Allow")
                && !spec.path("suspend").asBoolean();
        long seconds = count(job.path("activeDeadlineSeconds"), 0);
        return jobs(
                job, overlaps ? CronOverlapCalculator.runs(spec.path("schedule").asText(), seconds) : 1);
    }

    private ObjectDemand jobs(JsonNode job, long runs) {
        long parallelism = count(job.path("parallelism"), 1);
        long pods = Math.min(parallelism, count(job.path("completions"), parallelism));
        return demand(podOf(job), QuotaAmount.product(pods, runs), QuotaAmount.NONE, Scaling.Fixed);
    }

    private ObjectDemand integration() {
        JsonNode replicas = spec.has("replicas") ? spec.path("replicas") : spec.at("/integration/replicas");
        long pods = count(replicas, 1);
        if (isOn(CamelTraitEditor.of(object, "keda"))) {
            pods = Math.max(pods, AutoscalerDemand.kedaReplicas(CamelTraitEditor.of(object, "keda")));
        }
        JsonNode cron = CamelTraitEditor.of(object, "cron");
        if (cron.path("concurrencyPolicy").asText().equals("Allow")) {
            // a schedule that Camel K derives from the route is not known here, so the most frequent one is assumed
            pods = Math.max(
                    pods,
                    CronOverlapCalculator.runs(
                            cron.path("schedule").asText("* * * * *"),
                            count(cron.path("activeDeadlineSeconds"), CAMEL_RUN_SECONDS)));
        }
        JsonNode knative = CamelTraitEditor.of(object, "knative-service");
        JsonNode annotations = object.at("/metadata/annotations");
        boolean mayUseKnative = !knative.has("enabled") || isOn(knative);
        long maxScale = count(knative.path("maxScale"), 0);
        if (mayUseKnative) {
            pods = Math.max(pods, Math.max(maxScale, count(knative.path("minScale"), 0)));
            pods = pods == 0 ? 0 : Math.max(pods, knativePods(annotations));
        }
        boolean unbounded = mayUseKnative && !knative.isMissingNode() && maxScale == 0 && !replicas.isNumber();
        QuotaAmount claims = IntegrationPodAssembler.claimSizes(object).stream()
                .map(size -> QuotaAmount.ofClaim(bytes(size)))
                .reduce(QuotaAmount.NONE, QuotaAmount::plus);
        return demand(
                pod(IntegrationPodAssembler.podSpec(object)),
                pods,
                claims,
                unbounded ? Scaling.Unbounded : Scaling.Integration);
    }

    /** Whether a trait is enabled. An annotation may write that in any form that Go reads as true. */
    private static boolean isOn(JsonNode trait) {
        return List.of("true", "True", "TRUE", "t", "T", "1")
                .contains(trait.path("enabled").asText());
    }

    private static long knativePods(JsonNode annotations) {
        return Math.max(
                1,
                knativeCount(
                        annotations,
                        "max-scale",
                        "maxScale",
                        "min-scale",
                        "minScale",
                        "initial-scale",
                        "initialScale"));
    }

    private static long knativeCount(JsonNode annotations, String... names) {
        return Stream.of(names)
                .mapToLong(name -> count(annotations.path(KNATIVE + name), 0))
                .max()
                .orElse(0);
    }

    /** Returns the demand of one pod of a spec that has a {@code template}. */
    private static QuotaAmount podOf(JsonNode owner) {
        JsonNode pod = owner.at("/template/spec");
        return pod.path("containers").isArray() ? pod(pod) : QuotaAmount.NONE;
    }

    private static QuotaAmount pod(JsonNode pod) {
        Resources request = PodRequestCalculator.ofSpec(pod);
        return pod.path("volumes")
                .valueStream()
                .map(volume -> volume.at("/ephemeral/volumeClaimTemplate/spec"))
                .filter(JsonNode::isObject)
                .map(ObjectDemandEstimator::claim)
                .reduce(new QuotaAmount(1, request.cpuMillis(), request.memoryBytes(), 0, 0), QuotaAmount::plus);
    }

    private static QuotaAmount claim(JsonNode spec) {
        return QuotaAmount.ofClaim(bytes(spec.at("/resources/requests/storage").asText("0")));
    }

    /** Reads the size of a claim. A size that cannot be read counts as the largest, since it may only be too large. */
    private static long bytes(String size) {
        return KubernetesQuantityParser.units(size).value().orElse(Long.MAX_VALUE);
    }

    private ObjectDemand demand(QuotaAmount pod, long pods, QuotaAmount once, Scaling scaling) {
        return new ObjectDemand(kind(), object.at("/metadata/name").asText(), pod, pods, once, scaling, 1);
    }

    private String kind() {
        return object.path("kind").asText();
    }
}
