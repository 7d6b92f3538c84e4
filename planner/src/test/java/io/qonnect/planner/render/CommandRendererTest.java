package io.qonnect.planner.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandRendererTest {
    @Test
    void marksExclusiveWorkloadsForWatchdog() {
        ComponentSpec reviews = Bookinfo.component("reviews", Tier.fog);
        assertThat(CommandRenderer.run(APP, copy(1, "r"), reviews, true).objects())
                .filteredOn(o -> o.at("/metadata/labels").has(Command.EXCLUSIVE))
                .singleElement()
                .satisfies(o -> {
                    assertThat(o.path("kind").asText()).isEqualTo("Deployment");
                    assertThat(o.at("/spec/template/metadata/labels").has(Command.EXCLUSIVE))
                            .as("a wish that becomes exclusive rolls no pods")
                            .isFalse();
                });
        assertThat(CommandRenderer.run(APP, copy(1, "r"), reviews, false).objects())
                .noneMatch(o -> o.at("/metadata/labels").has(Command.EXCLUSIVE));
    }

    private static final AppKey APP = AppKey.parse("bookinfo");

    private static Copy copy(int replicas, String host) {
        return Copy.builder("reviews", "fog-cost", CopyState.Serving, new Stamp(5, 3))
                .generation(9)
                .replicas(replicas)
                .request(Resources.ZERO)
                .bindings(List.of(new ProviderBinding("ratings", "edge-cost", host, 9080)))
                .reason("test")
                .build();
    }

    private static ComponentSpec component(String... manifests) throws JsonProcessingException {
        List<JsonNode> nodes = new ArrayList<>();
        for (String manifest : manifests) {
            nodes.add(Json.mapper().readTree(manifest.replace('\'', '"')));
        }
        return ComponentSpec.builder("reviews", 1, Resources.ZERO)
                .tiers(List.of(Tier.fog))
                .manifests(nodes)
                .build();
    }

    private static JsonNode template(Command command) {
        return command.objects().stream()
                .filter(o -> o.path("spec").has("template"))
                .findFirst()
                .orElseThrow()
                .path("spec")
                .path("template");
    }

    @Test
    void fillsPlaceholdersAndAddsBindingsHash() {
        ComponentSpec reviews = Bookinfo.component("reviews", Tier.fog, "ratings");
        Command command = CommandRenderer.run(APP, copy(1, "r.example.org"), reviews, false);

        JsonNode env = template(command).at("/spec/containers/0/env");
        assertThat(env.at("/0/value").asText()).isEqualTo("r.example.org");
        assertThat(env.at("/1/value").asText()).isEqualTo("9080");
        assertThat(hash(command)).hasSize(16);
        assertThat(hash(CommandRenderer.run(APP, copy(1, "s.example.org"), reviews, false)))
                .isNotEqualTo(hash(command));
        assertThat(command.stamp()).isEqualTo(new Stamp(5, 3));
        assertThat(command.generation()).isEqualTo(9);
        assertThat(reviews.manifests().toString()).contains("${ratings.host}");
    }

    private static String hash(Command command) {
        return template(command)
                .at("/metadata/annotations")
                .path(CommandRenderer.BINDINGS_HASH)
                .asText();
    }

    @Test
    void addsNoHashWithoutBindings() {
        Command command = CommandRenderer.run(APP, copy(1, "r"), Bookinfo.component("reviews", Tier.fog), false);
        assertThat(template(command).at("/metadata").has("annotations")).isFalse();
    }

    /**
     * A changed environment must roll out the pods. Otherwise the pods would keep the old values although the wish
     * counts as applied.
     */
    @Test
    void rollsPodsWhenEnvironmentChanges() throws JsonProcessingException {
        String config = "{'kind':'ConfigMap','metadata':{'name':'cfg'},'data':{'level':'%s'}}";
        String reads = "{'kind':'%s','metadata':{'name':'d'},'spec':{'template':{'spec':{'containers':[{'name':'c',"
                + "'env':[{'name':'LEVEL','valueFrom':{'configMapKeyRef':{'name':'cfg','key':'level'}}}]}]}}}}";

        assertThat(configHash(config.formatted("info"), reads.formatted("Deployment")))
                .hasSize(16)
                .isEqualTo(configHash(config.formatted("info"), reads.formatted("Deployment")))
                .isNotEqualTo(configHash(config.formatted("debug"), reads.formatted("Deployment")));
        assertThat(configHash(config.formatted("info"), reads.formatted("Job")))
                .as("the pods of a Job cannot be rolled")
                .isEmpty();
        assertThat(configHash(config.formatted("info").replace("cfg", "other"), reads.formatted("Deployment")))
                .isEmpty();
    }

    /**
     * A changed immutable ConfigMap must roll out the pods, because a kubelet never reads an immutable ConfigMap again,
     * even after a replacement.
     */
    @Test
    void rollsPodsWhenImmutableConfigMapChanges() throws JsonProcessingException {
        String config = "{'kind':'ConfigMap','metadata':{'name':'cfg'},%s'data':{'a':'%s'}}";
        String web = "{'kind':'Deployment','metadata':{'name':'web'},'spec':{'template':{'spec':{'volumes':"
                + "[{'name':'v','configMap':{'name':'cfg'}}]}}}}";

        assertThat(configHash(config.formatted("", "1"), web)).isEmpty();
        assertThat(configHash(config.formatted("'immutable':true,", "1"), web))
                .isNotEmpty()
                .isNotEqualTo(configHash(config.formatted("'immutable':true,", "2"), web));
    }

    /**
     * The command must set the policy types explicitly. Otherwise the types that the API server derives from the first
     * wish would apply to all later wishes.
     */
    @Test
    void setsPolicyTypesOfNetworkPolicy() throws JsonProcessingException {
        assertThat(policyTypes("'podSelector':{},'ingress':[{}]")).isEqualTo("[\"Ingress\"]");
        assertThat(policyTypes("'podSelector':{},'egress':[{}]")).isEqualTo("[\"Ingress\",\"Egress\"]");
        assertThat(policyTypes("'podSelector':{},'policyTypes':['Egress']")).isEqualTo("[\"Egress\"]");
    }

    private static String policyTypes(String spec) throws JsonProcessingException {
        ComponentSpec component = component("{'kind':'NetworkPolicy','metadata':{'name':'n'},'spec':{" + spec + "}}");
        return CommandRenderer.run(APP, copy(1, "r"), component, false)
                .objects()
                .get(0)
                .at("/spec/policyTypes")
                .toString();
    }

    private static String configHash(String... manifests) throws JsonProcessingException {
        return template(CommandRenderer.run(APP, copy(1, "r"), component(manifests), false))
                .at("/metadata/annotations")
                .path(CommandRenderer.CONFIG_HASH)
                .asText();
    }

    /**
     * A move deletes the StatefulSet, and a watchdog scales the StatefulSet to zero. The volume claims must survive
     * both operations.
     */
    @Test
    void retainsClaimsOfStatefulSet() throws JsonProcessingException {
        ComponentSpec store = component("{'kind':'StatefulSet','metadata':{'name':'db'},'spec':{"
                + "'persistentVolumeClaimRetentionPolicy':{'whenDeleted':'Delete','whenScaled':'Delete'}}}");

        assertThat(policy(CommandRenderer.run(APP, copy(1, "r"), store, false)))
                .isEqualTo("{\"whenDeleted\":\"Retain\",\"whenScaled\":\"Delete\"}");
        assertThat(policy(CommandRenderer.run(APP, copy(1, "r"), store, true)))
                .isEqualTo("{\"whenDeleted\":\"Retain\",\"whenScaled\":\"Retain\"}");
    }

    private static String policy(Command command) {
        return command.objects()
                .get(0)
                .at("/spec/persistentVolumeClaimRetentionPolicy")
                .toString();
    }

    @Test
    void addsHashForBindingsInConfigMap() throws JsonProcessingException {
        String config = "{'kind':'ConfigMap','metadata':{'name':'cfg'},'data':{'url':'http://${ratings.address}/x'}}";
        String reads =
                "{'kind':'Deployment','metadata':{'name':'d'},'spec':{'template':{'spec':{'containers':[{'name':'c',"
                        + "'envFrom':[{'configMapRef':{'name':'cfg'}}]}]}}}}";
        Command command = CommandRenderer.run(APP, copy(1, "r"), component(config, reads), false);

        assertThat(command.objects().get(0).at("/data/url").asText()).isEqualTo("http://r:9080/x");
        assertThat(hash(command)).hasSize(16);

        Command other = CommandRenderer.run(APP, copy(1, "r"), component(config, reads.replace("cfg", "other")), false);
        assertThat(hash(other)).isEmpty();
    }

    @Test
    void setsReplicasOfDeploymentsAndStatefulSets() throws JsonProcessingException {
        Command command = CommandRenderer.run(
                APP,
                copy(4, "r"),
                component(
                        "{'kind':'Deployment','metadata':{'name':'d'},'spec':{'replicas':1}}",
                        "{'kind':'Service','metadata':{'name':'s'},'spec':{}}"),
                false);
        assertThat(command.objects().get(0).at("/spec/replicas").asInt()).isEqualTo(4);
        assertThat(command.objects().get(1).at("/spec").has("replicas")).isFalse();
        assertThat(command.replicas()).isEqualTo(4);
    }

    @Test
    void keepsUnknownPlaceholders() throws JsonProcessingException {
        String script =
                "{'kind':'ConfigMap','metadata':{'name':'c'},'data':{'x':'${HOME} ${other.host} $1 ${ratings.port}'}}";
        Command command = CommandRenderer.run(APP, copy(1, "r"), component(script), false);
        assertThat(command.objects().get(0).at("/data/x").asText()).isEqualTo("${HOME} ${other.host} $1 9080");
    }

    @Test
    void putsIpV6AddressInBrackets() throws JsonProcessingException {
        String config =
                "{'kind':'ConfigMap','metadata':{'name':'c'},'data':{'x':'${ratings.address} ${ratings.host}'}}";
        Command command = CommandRenderer.run(APP, copy(1, "2001:db8::5"), component(config), false);
        assertThat(command.objects().get(0).at("/data/x").asText()).isEqualTo("[2001:db8::5]:9080 2001:db8::5");
    }

    @Test
    void stopsWithoutObjects() {
        Command command = CommandRenderer.stop(APP, copy(1, "r"));
        assertThat(command.action()).isEqualTo(Command.Action.Stop);
        assertThat(command.objects()).isEmpty();
        assertThat(command.permanent()).isFalse();
    }

    private static final String WEB =
            "{'kind':'Deployment','metadata':{'name':'web'},'spec':{'replicas':5,'template':{}}}";

    private static JsonNode spec(Command command, int object) {
        return command.objects().get(object).path("spec");
    }

    @Test
    void leavesReplicasToAutoscaler() throws JsonProcessingException {
        Command command = CommandRenderer.run(
                APP,
                copy(3, "r.example.org"),
                component(
                        WEB,
                        WEB.replace("'web'", "'admin'"),
                        "{'kind':'HorizontalPodAutoscaler','metadata':{'name':'web'},'spec':{'minReplicas':2,"
                                + "'scaleTargetRef':{'apiVersion':'apps/v1','kind':'Deployment','name':'web'}}}"),
                false);
        assertThat(spec(command, 0).has("replicas")).isFalse();
        assertThat(spec(command, 0).has("template")).isTrue();
        assertThat(spec(command, 1).path("replicas").asInt()).isEqualTo(3);
    }

    @Test
    void keepsDifferentReplicasOfWorkloads() throws JsonProcessingException {
        Resources all = new Resources(600, 0, 0, 12);
        ComponentSpec component = ComponentSpec.builder("reviews", 12, all)
                .tiers(List.of(Tier.fog))
                .largestPod(new Resources(50, 0, 0, 1))
                .requestOnce(all)
                .manifests(component(
                                WEB,
                                WEB.replace("'web'", "'admin'").replace("5", "1"),
                                WEB.replace("'web'", "'scaled'").replace("5", "6"),
                                "{'kind':'HorizontalPodAutoscaler','metadata':{'name':'web'},'spec':{'minReplicas':2,"
                                        + "'scaleTargetRef':{'kind':'Deployment','name':'scaled'}}}")
                        .manifests())
                .build();
        Command command = CommandRenderer.run(APP, copy(12, "r.example.org"), component, false);
        assertThat(spec(command, 0).path("replicas").asInt()).isEqualTo(5);
        assertThat(spec(command, 1).path("replicas").asInt()).isEqualTo(1);
        assertThat(spec(command, 2).has("replicas")).isFalse();
        assertThat(command.objects()
                        .get(2)
                        .at("/metadata/annotations")
                        .path(Command.REPLICAS)
                        .asText())
                .as("with how many the autoscaler begins")
                .isEqualTo("6");
    }

    @Test
    void ignoresAutoscalerOfOtherKind() throws JsonProcessingException {
        Command command = CommandRenderer.run(
                APP,
                copy(3, "r.example.org"),
                component(
                        WEB,
                        "{'kind':'HorizontalPodAutoscaler','metadata':{'name':'web'},"
                                + "'spec':{'scaleTargetRef':{'kind':'StatefulSet','name':'web'}}}"),
                false);
        assertThat(spec(command, 0).path("replicas").asInt()).isEqualTo(3);
    }

    @Test
    void leavesReplicasToKedaWithoutTargetKind() throws JsonProcessingException {
        Command command = CommandRenderer.run(
                APP,
                copy(3, "r.example.org"),
                component(
                        WEB,
                        "{'apiVersion':'keda.sh/v1alpha1','kind':'ScaledObject','metadata':{'name':'web'},"
                                + "'spec':{'scaleTargetRef':{'name':'web'}}}"),
                false);
        assertThat(spec(command, 0).has("replicas")).isFalse();
    }

    @Test
    void leavesReplicasOfScaledIntegration() throws JsonProcessingException {
        String own = "{'apiVersion':'camel.apache.org/v1','kind':'Integration','metadata':{'name':'meter'},"
                + "'spec':{'replicas':2,'traits':{'keda':{'enabled':false}}}}";
        String scaler = "{'apiVersion':'keda.sh/v1alpha1','kind':'ScaledObject','metadata':{'name':'meter'},"
                + "'spec':{'scaleTargetRef':{'apiVersion':'camel.apache.org/v1','kind':'Integration','name':'meter'}}}";

        assertThat(spec(CommandRenderer.run(APP, copy(3, "a"), component(own), false), 0)
                        .path("replicas")
                        .asInt())
                .isEqualTo(2);
        assertThat(spec(CommandRenderer.run(APP, copy(3, "a"), component(own.replace("false", "true")), false), 0)
                        .has("replicas"))
                .isFalse();
        assertThat(spec(CommandRenderer.run(APP, copy(3, "a"), component(own, scaler), false), 0)
                        .has("replicas"))
                .isFalse();
    }

    @Test
    void keepsHashOfJobWhenBindingsChange() throws JsonProcessingException {
        String job = "{'kind':'Job','metadata':{'name':'migrate'},'spec':{'template':{'db':'${ratings.address}'}}}";
        JsonNode here = CommandRenderer.run(APP, copy(1, "a"), component(job), false)
                .objects()
                .get(0);
        JsonNode there = CommandRenderer.run(APP, copy(1, "b"), component(job), false)
                .objects()
                .get(0);
        JsonNode changed = CommandRenderer.run(APP, copy(1, "b"), component(job.replace("'db'", "'DB'")), false)
                .objects()
                .get(0);

        assertThat(there).isNotEqualTo(here);
        assertThat(wished(there)).isNotEmpty().isEqualTo(wished(here)).isNotEqualTo(wished(changed));
    }

    /**
     * The Job's hash must change with its image, even for two image names with the same length and the same Java hash
     * code.
     */
    @Test
    void changesHashOfJobWithItsManifest() throws JsonProcessingException {
        String job = "{'kind':'Job','metadata':{'name':'migrate'},'spec':{'template':{'image':'Aa'}}}";
        Command before = CommandRenderer.run(APP, copy(1, "a"), component(job), false);
        Command after = CommandRenderer.run(APP, copy(1, "a"), component(job.replace("Aa", "BB")), false);

        assertThat(wished(after.objects().get(0)))
                .isNotEqualTo(wished(before.objects().get(0)));
    }

    private static String wished(JsonNode job) {
        return job.at("/metadata/annotations")
                .path(Command.MANIFEST_HASH_ANNOTATION)
                .asText();
    }
}
