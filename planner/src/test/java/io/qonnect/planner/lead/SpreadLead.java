package io.qonnect.planner.lead;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A lead whose application {@code shop} has spread components, with the clusters that a test joins. */
final class SpreadLead {
    static final Duration SOAK = Duration.ofSeconds(20);

    final DocumentLead shop = new DocumentLead();
    private final Map<String, Map<String, String>> labels = new TreeMap<>();

    LeadFixture lead() {
        return shop.lead;
    }

    /** Joins a cluster, or changes its labels. Each label is {@code key=value}. */
    void join(String cluster, String... pairs) {
        labels.put(
                cluster,
                Stream.of(pairs)
                        .map(pair -> pair.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
        if (!lead().beating.contains(cluster)) {
            lead().cluster(cluster);
        }
        declare(cluster, UnaryOperator.identity());
    }

    void declare(String cluster, UnaryOperator<ClusterRegistration> change) {
        lead().declare(
                        cluster,
                        open -> change.apply(ClusterRegistration.open(
                                cluster, Tier.edge, null, null, labels.getOrDefault(cluster, Map.of()), Map.of())));
    }

    /** Gives the lead a profile with these labels, as when all nodes of the cluster have them. */
    void profile(String cluster, Map<String, String> shared) {
        lead().give(new LeadInput.ProfileRead(ClusterProfile.builder(cluster)
                .registered(true)
                .tier(Tier.edge)
                .labels(shared)
                .ready(true)
                .capacity(Capacity.NONE)
                .incarnation("")
                .sequence(0)
                .build()));
        lead().drain();
    }

    void drain(String cluster) {
        declare(cluster, open -> open.withCordoned(true).withDraining(true));
    }

    /** Publishes the components, which {@link #component} writes, and the sheet. */
    void publish(String top, List<String> components, String... sheet) {
        shop.publish(spec(top, components), sheet);
    }

    static ApplicationSpec spec(String top, List<String> components) {
        String document =
                "{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {rescheduling: {cooldown: 0s}, "
                        + top + (top.isEmpty() ? "" : ", ") + "components: [" + String.join(", ", components) + "]}}";
        return ApplicationReader.read(("---\n" + document).getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .spec();
    }

    /** Returns a component with a Deployment and a Service of its name. */
    static String component(String name, String fields, String image, String... moreManifests) {
        return """
                {name: %1$s, %2$s manifests: [%4$s
                  {apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {selector: {app: %1$s}, ports: [{port: 80}]}},
                  {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}},
                    template: {metadata: {labels: {app: %1$s}}, spec: {containers: [{name: main, image: "%3$s"}]}}}}]}
                """.formatted(
                        name,
                        fields.isEmpty() ? "" : fields + ",",
                        image,
                        Stream.of(moreManifests).map(manifest -> manifest + ",").collect(Collectors.joining()));
    }

    /** Returns the clusters in which a component's copies are to run a generation. */
    List<String> clustersAt(String component, long generation) {
        return lead().decision().copiesOf(component).stream()
                .filter(copy -> copy.state().runs() && copy.generation() == generation)
                .map(Copy::cluster)
                .toList();
    }

    /** Lets each cluster that sends heartbeats report its copies as Available, without letting more than a moment pass. */
    void allAvailable() {
        for (Copy copy : lead().decision().copies()) {
            if (copy.state().runs() && lead().beating.contains(copy.cluster())) {
                lead().says(copy.component(), copy.cluster(), CopyCondition.Available);
            }
        }
        lead().pass(Duration.ofMillis(300));
    }

    void lose(String cluster) {
        lead().silence(cluster);
        lead().pass(Duration.ofSeconds(1));
    }

    /** Replaces the lead by one that has the clusters' reports and no decision, as after a restore. */
    void restore() {
        LeadFixture old = lead();
        Map<Copy, Map<String, String>> providers = old.decision().copies().stream()
                .filter(copy -> !copy.bindings().isEmpty())
                .collect(Collectors.toMap(
                        copy -> copy,
                        copy -> shop.command(copy.component(), copy.cluster()).providers()));
        shop.lead = new LeadFixture();
        Map.copyOf(labels)
                .forEach((cluster, own) -> join(
                        cluster,
                        own.entrySet().stream()
                                .map(label -> label.getKey() + "=" + label.getValue())
                                .toArray(String[]::new)));
        for (Copy copy : old.decision().copies()) {
            lead().report(
                            copy.cluster(),
                            ComponentReport.builder(
                                            LeadFixture.APP.component(copy.component()),
                                            new Stamp(1, 1),
                                            copy.generation(),
                                            CopyCondition.Available)
                                    .podsScheduled(true)
                                    .readyReplicas(1)
                                    .wantedReplicas(1)
                                    .providers(providers.getOrDefault(copy, Map.of()))
                                    .build());
        }
    }

    /** Pauses the application, or ends its pause. */
    void setPaused(boolean paused) {
        shop.setPaused(paused);
    }
}
