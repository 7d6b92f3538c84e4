package io.qonnect.admission.application;

import static io.qonnect.admission.fixture.SpreadDocuments.ALL;
import static io.qonnect.admission.fixture.SpreadDocuments.CLAIM;
import static io.qonnect.admission.fixture.SpreadDocuments.CRON_JOB;
import static io.qonnect.admission.fixture.SpreadDocuments.INGRESS;
import static io.qonnect.admission.fixture.SpreadDocuments.JOB;
import static io.qonnect.admission.fixture.SpreadDocuments.TWO;
import static io.qonnect.admission.fixture.SpreadDocuments.application;
import static io.qonnect.admission.fixture.SpreadDocuments.component;
import static io.qonnect.admission.fixture.SpreadDocuments.configMap;
import static io.qonnect.admission.fixture.SpreadDocuments.deployment;
import static io.qonnect.admission.fixture.SpreadDocuments.read;
import static io.qonnect.admission.fixture.SpreadDocuments.service;
import static io.qonnect.admission.fixture.SpreadDocuments.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.fixture.Seeds;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.ReadResult;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what is refused together with {@code spread}, and that the nearest valid documents pass. */
class SpreadCheckTest {
    private static final String FIRST = "spec.components[0]";
    private static final String ONE = "spread: {clusters: 1}";
    private static final String OVERRIDES =
            "spread: {clusters: All, overrides: [{matchLabels: {size: large}, replicas: 4}]}";
    private static final String MOUNT = "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]";
    private static final String AUTOSCALER =
            "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 5}}";

    private static void assertRefused(String document, String path, String fix) {
        SpreadReaderTest.assertRefused(read(document), ErrorCodes.CANNOT_BE_SPREAD, path, fix);
    }

    private static void assertAccepted(String document) {
        assertThat(read(document).sentences()).isEmpty();
    }

    private static String web(String fields, String... manifests) {
        return application("", component("web", fields, manifests));
    }

    @Test
    void refusesClaimsInCopiesThatMove() {
        assertRefused(web(TWO, deployment("web", "", MOUNT), CLAIM), FIRST + ".manifests[1]", "without spread");
        assertRefused(web(TWO, statefulSet("web")), FIRST + ".manifests[0]", "without spread");
        assertRefused(web(TWO, deployment("web", "", MOUNT)), FIRST + ".manifests[0]", "SameEverywhere");
        assertRefused(
                application("claims: {data: Disposable}", component("web", TWO, CLAIM)),
                FIRST + ".manifests[0]",
                "ephemeral");
    }

    @Test
    void acceptsClaimsThatStayOrAreEverywhere() {
        assertAccepted(web(ALL, statefulSet("web"), CLAIM));
        assertAccepted(web(ONE, statefulSet("web"), CLAIM));
        assertAccepted(application(
                "claims: {data: SameEverywhere}",
                component("web", TWO, deployment("web", "", MOUNT)),
                component("other", "", deployment("other", "", MOUNT))));
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE, TWO, ALL})
    void refusesAClaimThatAnotherComponentShares(String spread) {
        assertRefused(
                application("", component("web", spread, deployment("web", "", MOUNT)), component("db", "", CLAIM)),
                FIRST + ".spread",
                "one component");
    }

    @Test
    void refusesAClaimOfASiteThatAnotherComponentMounts() {
        assertRefused(
                application("", component("web", ALL, CLAIM), component("db", "", deployment("db", "", MOUNT))),
                FIRST + ".spread",
                "one component");
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE, TWO, ALL})
    void refusesStrictAndServiceLevels(String spread) {
        assertRefused(
                application("failover: {fencing: Strict}", component("web", spread, deployment("web"))),
                FIRST + ".spread",
                "another application");
        assertRefused(
                web(spread + ", serviceLevel: {errorRate: 1%}", deployment("web")), FIRST + ".serviceLevel", "Remove");
    }

    @Test
    void refusesRunsThatEachCopyWouldRepeat() {
        assertRefused(web(TWO, deployment("web"), CRON_JOB), FIRST + ".manifests[1]", "without spread");
        assertRefused(web(TWO, configMap("a"), JOB), FIRST + ".manifests[1]", "without spread");
        assertAccepted(web(TWO, deployment("web"), JOB));
        assertAccepted(web(ALL, JOB, CRON_JOB));
    }

    @Test
    void refusesOverridesThatCannotSetReplicas() {
        String path = FIRST + ".spread.overrides";
        String three = deployment("big").replace("spec: {selector", "spec: {replicas: 3, selector");
        assertRefused(web(OVERRIDES, deployment("web").replace("Deployment", "DaemonSet")), path, "Remove overrides");
        assertRefused(web(OVERRIDES, deployment("web"), three), path, "Write replicas");
        assertRefused(web(OVERRIDES, deployment("web"), AUTOSCALER), path, "Remove overrides");
        assertRefused(
                application("", component("web", OVERRIDES, deployment("web")), component("scaler", "", AUTOSCALER)),
                path,
                "Remove overrides");
        assertAccepted(web(OVERRIDES + ", replicas: 2", deployment("web"), three, AUTOSCALER, JOB));
    }

    @Test
    void refusesAnOverrideThatAnEarlierOneHides() {
        String both =
                "spread: {clusters: All, overrides: [{matchLabels: {%s}, replicas: 2}, {matchLabels: {%s}, replicas: 3}]}";
        SpreadReaderTest.assertRefused(
                read(web(both.formatted("a: b", "a: b, c: d"), deployment("web"))),
                ErrorCodes.VALUE,
                FIRST + ".spread.overrides[1]",
                "before");
        assertAccepted(web(both.formatted("a: b, c: d", "a: b"), deployment("web")));
    }

    @Test
    void refusesAnEntryThatCannotBePlaced() {
        assertRefused(
                web(ALL + ", entry: Follows", deployment("web"), service("web"), INGRESS),
                FIRST + ".entry",
                "Remove entry");
        assertRefused(web(TWO + ", entry: Stays", INGRESS), FIRST + ".entry", "Remove entry");
        assertAccepted(web(TWO + ", entry: Stays", deployment("web"), service("web"), INGRESS));
        assertAccepted(web(ALL, deployment("web"), service("web"), INGRESS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tier: edge", TWO})
    void refusesCallsIntoSitesFromElsewhere(String caller) {
        String till = component("till", ALL, deployment("till"), service("till"));
        assertRefused(
                application("", component("web", caller + ", connectivity: [{target: till}]", deployment("web")), till),
                FIRST + ".connectivity[0].target",
                "Let till call web");
        assertAccepted(
                application("", component("web", ALL + ", connectivity: [{target: till}]", deployment("web")), till));
    }

    @ParameterizedTest
    @ValueSource(strings = {"target: db", "address: 'db.example.org:5432'"})
    void refusesALatencyLimitOfSites(String called) {
        String calls = ", connectivity: [{" + called + ", maxLatency: 20 ms}]";
        String db = component("db", TWO, deployment("db"), service("db"));
        assertRefused(
                application("", component("web", ALL + calls, deployment("web")), db),
                FIRST + ".connectivity[0].maxLatency",
                "clusterAffinity");
        assertAccepted(application("", component("web", TWO + calls, deployment("web")), db));
    }

    @Test
    void refusesMovingASiteByHand() {
        UnaryOperator<String> moved =
                document -> document.replace("namespace: shop", "annotations: {move.qonnect.io/web: fog-1}");
        assertRefused(
                moved.apply(web(ALL, deployment("web"))),
                "metadata.annotations[\"move.qonnect.io/web\"]",
                "Remove the annotation");
        assertAccepted(moved.apply(web(TWO, deployment("web"))));
    }

    @Test
    void refusesARolloutWithoutSpread() {
        assertRefused(
                application("rollout: {}", component("web", "", deployment("web"))),
                "spec.rollout",
                "give a component spread");
    }

    /** The checks run on documents that have other problems, so they must cope with any value. */
    @Seeds(300)
    void answersEveryMutation(long seed) {
        StringBuilder text = new StringBuilder(application(
                "rollout: {waves: [1, 25%], soak: 1m}",
                component(
                        "web",
                        "spread: {clusters: 2, across: zone}, entry: Follows",
                        deployment("web", "env: [{name: A, value: '${cluster.name}'}]", ""),
                        service("web"),
                        INGRESS,
                        JOB),
                component(
                        "till",
                        OVERRIDES + ", connectivity: [{target: web}]",
                        statefulSet("till"),
                        configMap("${cluster.label.zone}"),
                        CRON_JOB)));
        assertAccepted(text.toString());
        Texts.mutate(text, new Random(seed));
        ReadResult<Application> read = read(text.toString());
        assertThat(read.problems().isEmpty()).isEqualTo(read.isOk());
    }

    private static String integration(String spec) {
        return "{apiVersion: camel.apache.org/v1, kind: " + (spec.startsWith("source:") ? "Pipe" : "Integration")
                + ", metadata: {name: tick}, spec: {" + spec + "}}";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "traits: {cron: {schedule: '0 * * * *'}}, flows: [{from: {uri: 'timer:t', steps: [{to: 'log:a'}]}}]",
                "flows: [{from: {uri: 'cron:tab?schedule=0+*+*+*+*', steps: [{to: 'direct:a'}]}}, {from: {uri: 'direct:a', steps: [{to: 'log:a'}]}}]",
                "flows: [{route: {from: {uri: 'timer:t', parameters: {period: '300000'}, steps: [{to: 'log:a'}]}}}]",
                "sources: [{name: A.java, content: 'from(\"timer:t?period=60000\").to(\"log:a\");'}]",
                "sources: [{name: a.xml, content: '<route><from uri=\"quartz:t?cron=0+0+*+*+*+?\"/></route>'}]",
                "source: {ref: {apiVersion: camel.apache.org/v1, kind: Kamelet, name: cron-source}}, sink: {uri: 'log:a'}"
            })
    void refusesAnIntegrationThatRunsOnASchedule(String spec) {
        assertRefused(web(TWO, integration(spec)), FIRST + ".manifests[0]", "without spread");
        assertAccepted(web(ALL, integration(spec)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "flows: [{from: {uri: 'timer:t?period=5000', steps: [{to: 'log:a'}]}}]",
                "traits: {cron: {fallback: true}}, flows: [{from: {uri: 'cron:tab?schedule=0+*+*+*+*', steps: [{to: 'log:a'}]}}]",
                "sources: [{name: A.java, content: 'from(\"timer:t?period=60000\").to(\"log:a\"); from(\"platform-http:/a\").to(\"log:a\");'}]",
                "sources: [{name: A.java, content: 'rest(\"/a\").get().to(\"direct:a\"); from(\"timer:t?period=60000\").to(\"log:a\");'}]"
            })
    void acceptsAnIntegrationThatKeepsRunning(String spec) {
        assertAccepted(web(TWO, integration(spec)));
    }
}
