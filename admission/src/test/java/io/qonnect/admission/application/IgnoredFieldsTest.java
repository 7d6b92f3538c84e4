package io.qonnect.admission.application;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.read;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.IgnoredFields;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IgnoredFieldsTest {

    @Test
    void readsAnEntryOfArgoCd() {
        String entry =
                "ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [/spec/replicas, /metadata/annotations/example.org~1owner]}]";

        assertThat(spec("", component("web", entry, deployment("web")))
                        .components()
                        .get(0)
                        .ignoreDifferences())
                .containsExactly(new IgnoredFields(
                        "Deployment",
                        null,
                        List.of("/spec/replicas", "/metadata/annotations/example.org~1owner"),
                        IgnoredFields.OnMove.Wait));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{kind: Deployment, name: wep, jsonPointers: [/spec/replicas]} | Deployment web",
                "{kind: Deployment, jsonPointers: [spec.replicas]} | JSON pointer",
                "{kind: Deployment, jsonPointers: []} | is empty",
                "{kind: Deployment, jsonPointers: [/metadata/labels]} | recognises",
                "{kind: Deployment, jsonPointers: [/metadata/labels/qonnect.io~1component]} | recognises",
                "{kind: Deployment, jsonPointers: [/spec/replicas], onMove: Keep} | Reset",
                "{jsonPointers: [/spec/replicas]} | kind"
            })
    void refusesEntriesThatCouldNotWork(String entry, String message) {
        assertThat(read("", component("web", "ignoreDifferences: [" + entry + "]", deployment("web")))
                        .sentences())
                .singleElement()
                .asString()
                .contains(message);
    }

    @Test
    void replicasOfAnExclusiveComponentBelongToTheFence() {
        String entry = "ignoreDifferences: [{kind: Deployment, jsonPointers: [/spec/replicas]}]";

        assertThat(read("failover: {fencing: Strict}", component("web", entry, deployment("web")))
                        .sentences())
                .singleElement()
                .asString()
                .contains("fencing: Strict");
    }
}
