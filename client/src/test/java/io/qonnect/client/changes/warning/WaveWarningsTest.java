package io.qonnect.client.changes.warning;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.decision.Rollout;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaveWarningsTest {
    private static final String SHOP = """
        apiVersion: qonnect.io/v1alpha1
        kind: Application
        metadata: {name: shop}
        spec:
          rollout: {onFailure: Rollback}
          components:
          - name: till
            spread: {clusters: All}
            manifests:
            - {apiVersion: v1, kind: Secret, metadata: {name: key, labels: {chart: release}}, stringData: {KEY: password}}
            - {apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {file: mounted}}
            - {apiVersion: v1, kind: ConfigMap, metadata: {name: other}, data: {file: unread}}
            - {apiVersion: batch/v1, kind: CronJob, metadata: {name: close}, spec: {schedule: "@daily",
              jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: nightly}]}}}}}}
            - {apiVersion: apps/v1, kind: Deployment, metadata: {name: till}, spec: {selector: {matchLabels: {app: till}},
              template: {metadata: {labels: {app: till}}, spec: {volumes: [{name: v, configMap: {name: conf}}], containers: [{name: c, image: program}]}}}}
        """;

    @ParameterizedTest
    @CsvSource({
        "password, SECRETS_GO_BACK",
        "key, SECRETS_GO_BACK",
        "release,",
        "program,",
        "mounted,",
        "unread, CHANGE_NOT_TRIED",
        "nightly, CHANGE_NOT_TRIED"
    })
    void warnsOfAChange(String changed, @Nullable WarningCode expected) {
        assertThat(WaveWarnings.of(read(SHOP), read(SHOP.replace(changed, "new")), null))
                .extracting(Warning::code)
                .isEqualTo(Stream.ofNullable(expected).toList());
    }

    @Test
    void namesTheSecretsOfAnUnfinishedVersionUnlessNothingGoesBack() {
        Rollout failed = new Rollout(Rollout.State.RolledBack, 1L, 2, 1, 3, List.of("till"), null, Map.of(), List.of());

        assertThat(WaveWarnings.of(read(SHOP), read(SHOP.replace("program", "fix")), failed))
                .extracting(Warning::code)
                .containsExactly(WarningCode.SECRETS_GO_BACK);
        assertThat(WaveWarnings.of(read(SHOP), read(SHOP.replace("Rollback", "Pause")), failed))
                .isEmpty();
    }

    private static ApplicationSpec read(String document) {
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .spec();
    }
}
