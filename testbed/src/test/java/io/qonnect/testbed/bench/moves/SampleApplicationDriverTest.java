package io.qonnect.testbed.bench.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SampleApplicationDriverTest {
    @ParameterizedTest
    @EnumSource(EntrySpec.Policy.class)
    void publishesAnApplicationThatIsAccepted(EntrySpec.Policy policy) {
        byte[] document = Json.bytes(SampleApplicationDriver.document(AppKey.parse("moves-1"), policy, "a", "b"));

        ApplicationSpec spec = ApplicationReader.read(document).orElseThrow().spec();

        assertThat(spec.components()).extracting(ComponentSpec::name).containsExactly("store", "store-entry", "ledger");
        assertThat(spec.components().get(0).affinity().clusterNames()).containsExactly("b");
    }
}
