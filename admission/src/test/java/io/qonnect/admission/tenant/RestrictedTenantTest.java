package io.qonnect.admission.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.tenant.Tenant;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestrictedTenantTest {
    private static final String HARDENED = """
            {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {components: [{name: web, manifests: [
              {apiVersion: batch/v1, kind: CronJob, metadata: {name: web}, spec: {schedule: '@daily', jobTemplate: {spec: {template: {spec: {
                restartPolicy: Never, initContainers: [], volumes: [],
                securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}},
                containers: [{name: c, image: i, securityContext: {runAsUser: 7, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}}}}}]}]}}
            """;

    private static List<String> refusals(String document, boolean restricted) {
        ApplicationSpec spec = ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .spec();
        return TenantObjectCheck.violations(
                        Tenant.builder("shop", 1).restricted(restricted).build(), spec)
                .stream()
                .map(violation -> violation.problem().sentence())
                .filter(sentence -> sentence.contains("--pod-security baseline"))
                .toList();
    }

    @Test
    void acceptsAHardenedPod() {
        assertThat(refusals(HARDENED, true)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            runAsUser: 7 | runAsUser: 0 | a runAsUser other than 0
            runAsUser: 7 | runAsNonRoot: false | runAsNonRoot: true
            drop: [ALL] | drop: [ALL], add: [CHOWN] | no added capability
            seccompProfile | appArmorProfile | seccompProfile.type
            initContainers: [] | initContainers: [{name: i, image: i}] | allowPrivilegeEscalation: false, capabilities.drop
            volumes: [] | volumes: [{name: v, nfs: {server: s, path: /}}] | nfs
            """)
    void refusesWhatOnlyBaselineAdmits(String hardened, String weaker, String named) {
        String document = HARDENED.replace(hardened, weaker);
        assertThat(refusals(document, true)).singleElement().asString().contains(named);
        assertThat(refusals(document, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {} | {container: {allowPrivilegeEscalation: true}}
            {} | {security-context: {runAsUser: 0}}
            {trait.camel.apache.org/container.run-as-user: '0'} | {}
            {trait.camel.apache.org/container.capabilities-add: CHOWN} | {}
            """)
    void refusesTraitsThatAskForMore(String annotations, String traits) {
        String document = HARDENED.replaceFirst(
                "(?s)\\{apiVersion: batch.*",
                "{apiVersion: camel.apache.org/v1, kind: Integration, metadata: {name: feed, annotations: %s}, spec: {traits: %s}}]}]}}"
                        .formatted(annotations, traits));
        assertThat(refusals(document, true)).singleElement().asString().contains("in its trait");
    }
}
