package io.qonnect.streams.assess;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RegistrationEventFactoryTest {
    private static final ClusterRegistration OPEN =
            ClusterRegistration.open("fog-1", Tier.fog, null, null, Map.of(), Map.of());

    private final AssessCore core = new AssessCore(AssessSettings.defaults());
    private long offset;

    @Test
    void saysWhoDidWhat() {
        ClusterRegistration priced =
                ClusterRegistration.open("fog-1", Tier.fog, "north", null, Map.of(), Map.of("price", "2 EUR/h"));
        assertThat(send(OPEN, "ops")).containsExactly("fog-1 is registered by ops.");
        assertThat(send(OPEN.asCordoned(), "ops")).containsExactly("fog-1 is cordoned by ops.");
        assertThat(send(OPEN.asDraining(), "ops")).containsExactly("fog-1 is set to drain by ops.");
        assertThat(send(OPEN, "ops")).containsExactly("fog-1 is uncordoned by ops.");
        assertThat(send(priced, "ci\n")).containsExactly("fog-1 is changed by ci: facts.price, region.");
        assertThat(send(priced.asForgotten(), "ops")).containsExactly("fog-1 is declared gone for good by ops.");
        assertThat(send(null, "ops")).containsExactly("fog-1 is removed by ops.");
    }

    @Test
    void isSilentWithoutAuthorOrChange() {
        assertThat(send(OPEN, null)).isEmpty();
        assertThat(send(OPEN, "ops")).isEmpty();
    }

    /**
     * Records that are read again after a restart must cause no event. Compared with the restored registration, an old
     * record would seem to be a change that nobody made.
     */
    @Test
    void isSilentForRecordsThatAreReadAgain() throws UnreadableRecordException {
        core.restore(MissedUnregistrationDetector.LAST_OFFSET_KEY, Json.bytes(1L), 0);
        core.restore("registration/fog-1", Json.bytes(OPEN.asCordoned()), 0);
        assertThat(send(OPEN, "ops")).isEmpty();
        assertThat(send(OPEN.asCordoned(), "ops")).isEmpty();
        assertThat(send(OPEN, "ops")).containsExactly("fog-1 is uncordoned by ops.");
    }

    private List<String> send(@Nullable ClusterRegistration registration, @Nullable String author) {
        byte[] value = registration == null ? null : Json.bytes(registration);
        IncomingRecord record = new IncomingRecord(
                Topics.CLUSTERS,
                0,
                offset++,
                "fog-1".getBytes(UTF_8),
                value,
                ChangeHeaders.by(author),
                null,
                RecordHeaders.CURRENT_REVISION);
        return core.registration(record, 0).stream()
                .filter(StreamEffect.EmitEvent.class::isInstance)
                .map(StreamEffect.EmitEvent.class::cast)
                .filter(tell -> tell.reason().equals("RegistrationChanged"))
                .map(StreamEffect.EmitEvent::message)
                .toList();
    }
}
