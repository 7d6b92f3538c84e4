package io.qonnect.client.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EtcdInspectorTest {
    @Test
    void readsNameOfTheLeaseHolder() {
        assertThat(EtcdInspector.holderName("{\"name\":\"lead-2\",\"since\":\"2026-01-01T00:00:00Z\"}"))
                .isEqualTo("lead-2");
        assertThat(EtcdInspector.holderName("written by hand")).isEqualTo("written by hand");
    }
}
