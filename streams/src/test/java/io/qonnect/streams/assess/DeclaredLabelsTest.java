package io.qonnect.streams.assess;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Follows a label from a node's report through Assess to the scores of a component that selects it. */
class DeclaredLabelsTest {
    private static final JsonNode SECRET = Json.mapper()
            .valueToTree(Map.of(
                    "apiVersion",
                    "v1",
                    "kind",
                    "Secret",
                    "metadata",
                    Map.of("name", "db"),
                    "stringData",
                    Map.of("password", "x")));
    private static final ComponentSpec PLAIN = ComponentSpec.builder("db", 1, Resources.ZERO)
            .affinity(ClusterAffinity.of(List.of(), Map.of("jurisdiction", "eu"), List.of()))
            .build();
    private static final ComponentSpec WITH_SECRET = PLAIN.withManifests(List.of(SECRET));

    private static ClusterProfile profile(boolean required, String registration) {
        PooledCluster cluster = new PooledCluster("");
        cluster.core = new AssessCore(AssessSettings.defaults().withRequireDeclaredLabels(required));
        cluster.register(registration);
        return cluster.with(PooledCluster.node("n", "jurisdiction=eu", "tier=edge"))
                .profile()
                .withReady(true)
                .withNotReadyReason(null);
    }

    private static List<ClusterRejection> rejections(
            ComponentSpec component, ClusterProfile profile, String... present) {
        ApplicationSpec spec = new SpecBuilder().components(List.of(component)).build();
        return Scorer.scoreAllClusters(
                        new ScoreRequest(
                                AppKey.parse("shop"),
                                1,
                                spec,
                                List.of(profile),
                                0,
                                Map.of("db", Set.of(present)),
                                Map.of(),
                                ScoringTimeContext.at(Instant.EPOCH),
                                Map.of(),
                                Map.of()),
                        component)
                .rejections();
    }

    @Test
    void trustsReportedLabelsByDefault() {
        assertThat(rejections(WITH_SECRET, profile(false, ""))).isEmpty();
        assertThat(Json.mapper().valueToTree(profile(false, "")).has("untrustedLabels"))
                .isFalse();
    }

    @Test
    void rejectsAReportedLabelForOwnAndSharedSecrets() {
        ClusterRejection expected = new ClusterRejection(
                "c",
                "LabelNotDeclared",
                "c only reports the label jurisdiction=eu; the Secrets of db need a declared label.");

        assertThat(rejections(WITH_SECRET, profile(true, ""))).containsExactly(expected);
        assertThat(rejections(PLAIN.withShared(List.of("Secret/db")), profile(true, "")))
                .containsExactly(expected);
    }

    @Test
    void acceptsADeclaredLabelARunningCopyAndAComponentWithoutSecrets() {
        assertThat(rejections(WITH_SECRET, profile(true, "labels: {jurisdiction: eu}")))
                .isEmpty();
        assertThat(rejections(WITH_SECRET, profile(true, ""), "c")).isEmpty();
        assertThat(rejections(PLAIN, profile(true, ""))).isEmpty();
    }

    @Test
    void letsNoReportOverrideADeclaredLabel() {
        assertThat(rejections(WITH_SECRET, profile(true, "labels: {jurisdiction: us}")))
                .extracting(ClusterRejection::code)
                .containsExactly("NotInAffinity");
    }

    @Test
    void letsOnlyADeclaredLabelNameACluster() {
        assertThat(rejections(WITH_SECRET, profile(false, "secrets: Named")))
                .extracting(ClusterRejection::code)
                .containsExactly("NotNamed");
        assertThat(rejections(WITH_SECRET, profile(false, "secrets: Named, labels: {jurisdiction: eu}")))
                .isEmpty();
        assertThat(rejections(PLAIN, profile(false, "secrets: Named"))).isEmpty();
    }

    @Test
    void takesNoLabelFromARevokedCluster() {
        PooledCluster cluster = new PooledCluster("");
        cluster.with(PooledCluster.node("n", "jurisdiction=us"));
        cluster.register("revoked: true");

        ClusterProfile profile =
                cluster.with(PooledCluster.node("n", "jurisdiction=eu")).profile();

        assertThat(profile.labels()).containsEntry("jurisdiction", "us");
        assertThat(profile.notReadyReason()).isEqualTo(ClusterProfile.REVOKED);
    }
}
