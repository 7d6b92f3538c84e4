package io.qonnect.admission.tenant;

import static io.qonnect.admission.fixture.SpreadDocuments.ALL;
import static io.qonnect.admission.fixture.SpreadDocuments.CLAIM;
import static io.qonnect.admission.fixture.SpreadDocuments.TWO;
import static io.qonnect.admission.fixture.SpreadDocuments.component;
import static io.qonnect.admission.fixture.SpreadDocuments.deployment;
import static io.qonnect.admission.fixture.SpreadDocuments.spec;
import static io.qonnect.admission.fixture.SpreadDocuments.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.ChangeHeaders;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks what spread components count in a tenant's quota. Every pod requests 100m of CPU. */
class SpreadQuotaTest {
    private static final AppKey SHOP = new AppKey("shop", "shop");
    private static final String SITES = "placement: {clusterAffinity: {clusterNames: [a, b, c, d, d], exclude: [c]}}";

    private static ApplicationSpec web(String fields) {
        return spec(component("web", fields, deployment("web")));
    }

    private static AdmissionResult publish(String limits, ApplicationSpec spec, ApplicationSpec... running) {
        String tenant =
                "{apiVersion: qonnect.io/v1alpha1, kind: Tenant, metadata: {name: shop}, spec: {" + limits + "}}";
        return ChangeAdmission.decide(
                ChangeRequest.publishing(new Application(SHOP, spec), ChangeHeaders.NONE),
                NamespaceState.of(Stream.of(running).map(before -> new Application(SHOP, before).wish(1))),
                Optional.of(TenantDocumentCodec.read(
                                StrictDocumentParser.inspect(tenant.getBytes(StandardCharsets.UTF_8)), 0)
                        .orElseThrow()),
                2,
                null);
    }

    private static List<String> refusals(String limits, ApplicationSpec spec, ApplicationSpec... running) {
        return publish(limits, spec, running).problems().stream()
                .map(Problem::sentence)
                .toList();
    }

    @Test
    void multipliesByTheNumber() {
        ApplicationSpec spec = web("replicas: 2, spread: {clusters: 3}");
        assertThat(QuotaUsage.of(spec)).isEqualTo(new QuotaUsage(1, 600, 0, 0));
        assertThat(refusals("quota: {cpu: 600m, components: 1}", spec)).isEmpty();
        assertThat(refusals("quota: {cpu: 599m}", spec))
                .singleElement()
                .asString()
                .contains("600m of CPU", "2 pods in each of 3 clusters");
    }

    @Test
    void countsAnAutoscalerInEveryCopy() {
        String autoscaler =
                "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 5}}";
        assertThat(QuotaUsage.of(spec(component("web", TWO, deployment("web")), component("scaler", "", autoscaler)))
                        .cpuMillis())
                .isEqualTo(1000);
    }

    @Test
    void countsEveryNamedSiteWithTheLargestOverride() {
        String spread =
                "replicas: 2, spread: {clusters: All, overrides: [{matchLabels: {size: s}, replicas: 1}, {matchLabels: {size: l}, replicas: 4}]}, ";
        ApplicationSpec spec = spec(component("db", spread + SITES, statefulSet("db"), CLAIM));
        assertThat(QuotaUsage.of(spec)).isEqualTo(new QuotaUsage(1, 3 * 400, 0, 3 * (5L << 30)));
        assertThat(ApplicationUsage.of(spec).placed().cpuMillis()).isEqualTo(3 * 400);
    }

    @Test
    void tenantsClustersNarrowAndCountTheSites() {
        AdmissionResult accepted = publish("clusters: [a, b], quota: {cpu: 200m}", web(ALL));
        assertThat(accepted.problems()).isEmpty();
        assertThat(accepted.wish()
                        .wanted()
                        .orElseThrow()
                        .components()
                        .get(0)
                        .affinity()
                        .clusterNames())
                .containsExactly("a", "b");
        assertThat(QuotaUsage.of(Stream.of(accepted.wish())).cpuMillis()).isEqualTo(200);
        assertThat(refusals("clusters: [a, b, e], quota: {cpu: 200m}", web(ALL)))
                .singleElement()
                .asString()
                .contains("300m of CPU");
        assertThat(refusals("clusters: [a, b, e], quota: {cpu: 200m}", web(ALL + ", " + SITES)))
                .isEmpty();
    }

    @Test
    void refusesSitesWithoutAListUnderAQuota() {
        assertThat(refusals("quota: {cpu: 100}", web(ALL)))
                .singleElement()
                .asString()
                .contains("names no clusters", "clusterNames");
        assertThat(refusals("quota: {storage: 1Ti}", spec(component("db", ALL, statefulSet("db")))))
                .singleElement()
                .asString()
                .contains("names no clusters");
        assertThat(refusals("quota: {cpu: 100}", web(ALL), web(TWO))).hasSize(1);
    }

    @Test
    void needsNoListForWhatTheQuotaDoesNotLimit() {
        assertThat(refusals("quota: {components: 1, storage: 1Gi}", web(ALL))).isEmpty();
    }

    @Test
    void runningSitesSurviveANewQuota() {
        assertThat(refusals("quota: {cpu: 1}", web(ALL + ", tier: edge"), web(ALL)))
                .isEmpty();
    }

    @Test
    void spreadDoesNotMultiplyKeptPodsWithoutRequests() {
        assertThat(refusals("quota: {memory: 1Gi}", web("tier: edge"), web(""))).isEmpty();
        assertThat(refusals("quota: {memory: 1Gi}", web(TWO), web("")))
                .singleElement()
                .asString()
                .contains("requests no memory");
    }
}
