package io.qonnect.client.analysis.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.AppStatus;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TenantChecksTest {
    private final Fixture federation = Fixture.healthy();
    private final List<Wish> kept = new ArrayList<>();

    @Test
    void namesEachKeptUseWithOneCommandThatKeepsTheList() {
        limit(tenant("team", "allow: {priorityClasses: [batch]}"));
        publish("a", "priorityClassName: high,", "1m");
        publish("b", "priorityClassName: higher,", "1m");
        publish("c", "priorityClassName: batch,", "1m");

        assertThat(findings())
                .satisfiesExactly(
                        a -> assertThat(a.found()).contains("team/a keeps", "Deployment a", "high"),
                        b -> assertThat(b.found()).contains("team/b keeps", "higher"))
                .allSatisfy(finding -> assertThat(finding.action())
                        .contains("`./qonnect set tenant team --allow priorityClasses=batch,high,higher`"))
                .allMatch(finding -> finding.level() == Finding.Level.warning);
    }

    @Test
    void namesAUseThatOnlyAKeptVersionHas() {
        limit(tenant(Tenant.DEFAULT, ""));
        publish("a", "priorityClassName: high,", "1m");
        publish("a", "priorityClassName: high,", "2m");
        publish("a", "", "1m");

        assertThat(findings())
                .singleElement()
                .extracting(Finding::found)
                .asString()
                .contains("version 101", "high");
    }

    @Test
    void pointsToTheResourceOfATenantThatAHubOwns() {
        limit(tenant("team", "quota: {cpu: 1}").ownedBy("hub/main"));
        publish("a", "", "1500m");

        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.found()).containsSubsequence("1500m", "CPU", "quota is 1");
            assertThat(finding.action()).contains("spec.quota.cpu", "hub/main", "1500m");
        });
    }

    @Test
    void saysWhatToChangeWhereNoSettingHelps() {
        limit(tenant("team", "quota: {cpu: 1}"));
        publish("a", "", "0");

        assertThat(findings())
                .singleElement()
                .extracting(Finding::action)
                .asString()
                .contains("resources.requests")
                .doesNotContain("set tenant");
    }

    @Test
    void keepsAWildcardOutOfTheCommandOfAnotherUse() {
        limit(tenant("team", ""));
        publish("a", "tolerations: [{key: gpu, operator: Exists}],", "1m");
        publish("b", "tolerations: [{operator: Exists}],", "1m");

        assertThat(findings())
                .extracting(Finding::action)
                .satisfiesExactly(
                        a -> assertThat(a).contains("tolerations=gpu`"),
                        b -> assertThat(b).contains("tolerations='*,gpu'`"));
    }

    @Test
    void isSilentWithoutATenant() {
        publish("a", "priorityClassName: high,", "0");

        assertThat(findings()).isEmpty();
    }

    private List<Finding> findings() {
        return FindingStandards.checked(Diagnosis.of(
                                federation.input(),
                                AppStatus.all(federation.input().view()),
                                key -> kept.stream()
                                        .filter(wish -> wish.application().equals(key))
                                        .toList())
                        .findings())
                .stream()
                .filter(finding -> finding.runbook() == RunbookEntry.USE_KEPT)
                .toList();
    }

    private void limit(Tenant tenant) {
        federation.put(Topics.TENANTS, tenant.namespace(), tenant);
    }

    private static Tenant tenant(String name, String spec) {
        String document = "{apiVersion: qonnect.io/v1alpha1, kind: Tenant, metadata: {name: %s}, spec: {%s}}"
                .formatted(name, spec);
        return TenantDocumentCodec.read(StrictDocumentParser.inspect(document.getBytes(UTF_8)), 1)
                .orElseThrow();
    }

    private void publish(String name, String podFields, String cpu) {
        String document = """
                {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: NAME, namespace: team}, spec: {components: [{name: web, manifests: [
                 {apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, spec: {selector: {matchLabels: {app: web}},
                  template: {metadata: {labels: {app: web}}, spec: {%s containers: [{name: c, image: c, resources: {requests: {cpu: %s}}}]}}}}]}]}}""".formatted(podFields, cpu).replace("NAME", name);
        Wish wish =
                ApplicationReader.read(document.getBytes(UTF_8)).orElseThrow().wish(100 + kept.size());
        kept.add(wish);
        federation.put(Topics.APPLICATIONS, wish.application().toString(), wish);
    }
}
