package io.qonnect.admission.application;

import static io.qonnect.admission.fixture.Documents.claim;
import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.cronJob;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.read;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.ClaimUsage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimUsageTest {
    private static final String NIGHTLY = "schedule: '0 3 * * *'";

    @Test
    void componentThatMountsTheClaimOfAnotherFollowsIt() {
        ClaimUsage usage = new ClaimUsage(spec(
                "",
                component("backup", "", cronJob("backup", NIGHTLY, "data")),
                component("store", "", claim("data"), deployment("store", "data")),
                component("web", "", deployment("web"))));

        assertThat(usage.borrowed("backup")).containsExactly("data");
        assertThat(usage.borrowed("store")).isEmpty();
        assertThat(usage.unlisted("backup")).isEmpty();
        assertThat(usage.groups()).containsExactly(List.of("store", "backup"));
    }

    @Test
    void claimOfOneReplicaBelongsToItsStatefulSet() {
        ClaimUsage usage = new ClaimUsage(spec(
                "",
                component("db", "", statefulSet("db")),
                component("dump", "", cronJob("dump", NIGHTLY, "data-db-0", "dumps"))));

        assertThat(usage.unlisted("dump")).containsExactly("dumps");
        assertThat(usage.groups()).containsExactly(List.of("db", "dump"));
    }

    @Test
    void componentThatMountsTwoClaimsJoinsTheirComponents() {
        ClaimUsage usage = new ClaimUsage(spec(
                "",
                component("a", "", claim("left")),
                component("b", "", claim("right")),
                component("copier", "", deployment("copier", "left", "right"))));

        assertThat(usage.groups()).containsExactly(List.of("a", "b", "copier"));
    }

    @ParameterizedTest
    @CsvSource({"Pinned, 1", "Disposable, 1", "SameEverywhere, 0"})
    void unlistedClaimBindsItsUsersUnlessItIsTheSameEverywhere(String policy, int groups) {
        ApplicationSpec spec = spec(
                "claims: {files: " + policy + "}",
                component("a", "", deployment("a", "files")),
                component("b", "", deployment("b", "files")));

        assertThat(new ClaimUsage(spec).groups()).hasSize(groups);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tier: edge | tier: cloud",
                "placement: {clusterAffinity: {clusterNames: [one]}} | placement: {clusterAffinity: {exclude: [one]}}"
            })
    void componentsThatCannotMeetFormNoGroup(String first, String second) {
        ApplicationSpec spec = spec(
                "", component("a", first, deployment("a", "files")), component("b", second, deployment("b", "files")));

        assertThat(new ClaimUsage(spec).groups()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{apiVersion: camel.apache.org/v1, kind: Integration, metadata: {name: i}, spec: {traits: {mount: {volumes: ['files:/in']}}}}",
                "{apiVersion: camel.apache.org/v1, kind: Pipe, metadata: {name: i, annotations: {trait.camel.apache.org/mount.volumes: '[\"files:/in\"]'}}, spec: {}}",
                "{apiVersion: argoproj.io/v1alpha1, kind: Workflow, metadata: {name: i}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: files}}]}}"
            })
    void findsMountsOfCustomResources(String manifest) {
        assertThat(new ClaimUsage(spec("", component("a", "", manifest))).unlisted("a"))
                .containsExactly("files");
    }

    @Test
    void mostSpecificPolicyCounts() {
        ApplicationSpec spec = spec(
                "claims: {'*': Disposable, 'db-*': Pinned, db-scratch: Disposable}",
                component("a", "", deployment("a")));

        assertThat(List.of("cache", "db-1", "db-scratch").stream().filter(spec::pins))
                .containsExactly("db-1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "claims: {data: Disposible} | Disposable",
                "claims: {'a*b': Pinned} | is not the name of a PVC",
                "claims: [data] | spec.claims"
            })
    void refusesMalformedPolicies(String claims, String message) {
        assertThat(read(claims, component("a", "", deployment("a"))).sentences())
                .singleElement()
                .asString()
                .contains(message);
    }

    @Test
    void hashIgnoresWhichReleaseAcceptedTheVersion() {
        ApplicationSpec spec = spec("", component("a", "", deployment("a", "files")));

        assertThat(spec.dependsOnUse()).isTrue();
        assertThat(ApplicationSpecHasher.of(spec.withClaims(Map.of(), false)))
                .isEqualTo(ApplicationSpecHasher.of(spec));
        assertThat(spec("", component("a", "", claim("files"), deployment("a", "files")))
                        .dependsOnUse())
                .isFalse();
    }
}
