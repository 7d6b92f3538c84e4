package io.qonnect.admission.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.allow.PodScanner;
import io.qonnect.admission.allow.ServiceScanner;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Fails when a new schema of Kubernetes brings a field that nobody has classed for tenants. */
class SpecFieldClassTest {
    @Test
    void classesEveryFieldOfAPod() {
        assertThat(PodScanner.FIELDS.classes().keySet())
                .as("the fields that PodScanner classes as harmless, allowed by list or refused")
                .containsExactlyInAnyOrderElementsOf(fields("V1PodSpec"));
    }

    @Test
    void classesEveryFieldOfAService() {
        assertThat(ServiceScanner.FIELDS.classes().keySet())
                .as("the fields that ServiceScanner classes as harmless, allowed by list or refused")
                .containsExactlyInAnyOrderElementsOf(fields("V1ServiceSpec"));
    }

    @Test
    void knowsEveryFieldOfAClaim() {
        assertThat(fields("V1PersistentVolumeClaimSpec"))
                .as("the fields that VolumeScanner was written for")
                .containsExactlyInAnyOrder(
                        "accessModes",
                        "dataSource",
                        "dataSourceRef",
                        "resources",
                        "selector",
                        "storageClassName",
                        "volumeAttributesClassName",
                        "volumeMode",
                        "volumeName");
    }

    private static Set<String> fields(String type) {
        return KubernetesSchema.fields(ValueType.parse(type)).keySet();
    }
}
