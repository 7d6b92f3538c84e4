package io.qonnect.admission.camel;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.allow.AnnotationScanner;
import io.qonnect.admission.allow.IngressScanner;
import io.qonnect.admission.allow.Need;
import io.qonnect.admission.allow.NeedCollector;
import io.qonnect.admission.allow.PodScanner;
import io.qonnect.admission.allow.ServiceScanner;
import io.qonnect.admission.allow.VolumeScanner;
import io.qonnect.admission.keda.KedaIdentityScanner;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Allowance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * Finds the needs of an Integration or Pipe: those of its pod template, of the objects that its traits would make, and
 * of its references to other namespaces.
 */
public final class CamelScanner {
    /** Traits that only configure the integration's own pods and the objects that run them. */
    public static final Set<String> HARMLESS_TRAITS = words("""
            affinity camel container cron dependencies deployer deployment environment error-handler gc health
            init-containers istio jolokia jvm kamelets keda logging master openapi pdb platform pod prometheus registry
            security-context telemetry tracing""");

    /**
     * The other known traits, with the properties that are harmless or are judged by the objects that they make. Builds
     * run in the operator's namespace, so their tasks, images and nodes are not among these.
     */
    private static final Map<String, Set<String>> KNOWN_PROPERTIES = Map.of(
            "builder", words("baseimage incrementalimagebuild orderstrategy platforms properties strategy verbose"),
            "ingress", words("annotations auto host ingressclassname path paths pathtype tlshosts tlssecretname"),
            "mount", words("configs emptydirs hotreload resources scankameletsimplicitlabelsecrets volumes"),
            "owner", words("targetannotations targetlabels"),
            "pull-secret", words("auto secretname"),
            "quarkus", words("buildmode packagetype packagetypes"),
            "service", words("annotations auto labels nodeport ports type"),
            "toleration", words("taints"));

    private static final String KNATIVE_SERVICE = "Service.serving.knative.dev";

    /** Traits that make an object of a custom kind, and therefore need that kind. */
    private static final Map<String, String> CUSTOM_KINDS = Map.of(
            "gateway", "Gateway.gateway.networking.k8s.io",
            "knative-service", KNATIVE_SERVICE,
            "route", "Route.route.openshift.io");

    private static final Pattern KAMELET_NAMESPACE = Pattern.compile("kameletNamespace\\W{1,6}([-a-z0-9]++)");

    private final JsonNode integration;
    private final CamelTraitSettings settings;
    private final NeedCollector needs;

    private CamelScanner(JsonNode integration, NeedCollector needs) {
        this.integration = integration;
        this.settings = new CamelTraitSettings(integration);
        this.needs = needs;
    }

    public static void scan(JsonNode integration, NeedCollector needs) {
        CamelScanner scanner = new CamelScanner(integration, needs);
        AnnotationScanner.scanAnyObject(integration, needs);
        PodScanner.scan(integration.at("/spec/template"), needs);
        PodScanner.scanWithSecurity(integration.at("/spec/integration/template"), needs);
        scanner.settings.usedTraits().forEach(scanner::scanProperties);
        scanner.scanMadeObjects();
        scanner.scanReferences();
    }

    private void scanProperties(String trait) {
        Set<String> known = KNOWN_PROPERTIES.get(trait);
        String kind = CUSTOM_KINDS.get(trait);
        if (kind != null) {
            needs.add(Need.kind(kind)
                    .withFound("has the trait " + SafeText.quoted(trait) + ", which makes a " + kind)
                    .inEveryRelease(!trait.equals("knative-service")));
        } else if (known != null) {
            settings.properties(trait).stream()
                    .filter(property -> !property.equals("enabled") && !known.contains(property))
                    .forEach(property -> addTrait(trait + "." + property, settings.values(trait, property)));
        } else if (!HARMLESS_TRAITS.contains(trait)) {
            addTrait(
                    trait,
                    settings.properties(trait).stream()
                            .map(property -> Map.entry(property, settings.values(trait, property)))
                            .toList());
        }
    }

    private void addTrait(String name, List<?> values) {
        needs.add(Need.of(
                        Allowance.Fields,
                        "trait." + name,
                        "has the trait " + SafeText.quoted(name),
                        "what Camel K makes of it is not checked")
                .withValue(values.toString()));
    }

    private void scanMadeObjects() {
        CamelTraitExpander made = new CamelTraitExpander(integration, settings);
        scanMade("service", made.annotatedBy("service"), ServiceScanner::scan);
        scanMade("ingress", made.ingresses(), IngressScanner::scan);
        scanMade("route", made.annotatedBy("route"), AnnotationScanner::scanByList);
        scanMade("knative-service", made.annotatedBy("knative-service"), AnnotationScanner::scanByList);
        scanMade("owner", List.of(made.annotatedByOwner()), AnnotationScanner::scanByList);
        settings.properties("keda")
                .forEach(property ->
                        scanMade("keda", settings.values("keda", property), KedaIdentityScanner::scanTriggers));
        scanMade("mount", made.claims(), VolumeScanner::scanClaim);
        scanMade("toleration", List.of(made.tolerations()), PodScanner::scan);
        settings.texts("route", "host").forEach(host -> needs.add(byTrait("route", Need.host(host))));
        if (settings.usedTraits().contains("gateway")) {
            // the operator's HTTPRoute has no host names
            needs.add(byTrait("gateway", Need.host(Need.ALL)));
        }
        if (made.choosesKnative()) {
            needs.add(Need.kind(KNATIVE_SERVICE).withFound("would run as a Service of Knative"));
        }
        if (made.makesIngressForAllHosts()) {
            needs.add(Need.host(Need.ALL)
                    .withFound("gets an Ingress for every host name from Camel K, unless its trait ingress has a host"
                            + " or enabled: false")
                    .inEveryRelease(settings.usedTraits().contains("ingress")));
        }
    }

    private void scanMade(String trait, List<JsonNode> objects, BiConsumer<JsonNode, NeedCollector> scan) {
        NeedCollector ofTrait = new NeedCollector(needs.namespace());
        objects.forEach(object -> scan.accept(object, ofTrait));
        ofTrait.list().forEach(need -> needs.add(byTrait(trait, need)));
    }

    /** Attributes a need to a trait. The first release refused the traits that make entries, and read no other. */
    private static Need byTrait(String trait, Need need) {
        return need.withFound("has the trait " + SafeText.quoted(trait) + ", and so " + need.found())
                .inEveryRelease(Set.of("gateway", "ingress", "route").contains(trait));
    }

    private void scanReferences() {
        JsonNode spec = integration.path("spec");
        List<JsonNode> references = new ArrayList<>(spec.findValues("integrationKit"));
        for (String endpoints : List.of("source", "steps", "sink", "errorHandler")) {
            references.addAll(spec.path(endpoints).findValues("ref"));
        }
        for (JsonNode reference : references) {
            String name = reference.path("name").asText();
            needs.addNamespace(
                    reference.path("namespace").asText(),
                    "reference " + reference.path("kind").asText() + " " + name,
                    "refers to " + SafeText.quoted(name) + " in");
        }
        needs.addNamespace(
                integration
                        .at("/metadata/annotations")
                        .path("camel.apache.org/integration-profile.namespace")
                        .asText(),
                "profile",
                "takes traits from a profile in");
        KAMELET_NAMESPACE
                .matcher(integration.toString())
                .results()
                .forEach(found -> needs.addNamespace(found.group(1), "kamelet", "uses a Kamelet in"));
    }

    private static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+"));
    }
}
