package io.qonnect.client.changes.warning;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.DataSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class DataWarningsTest {
    private static final String DATA = "data: {store: keys}";
    private static final String DB = statefulSet("db");
    private static final String STORE =
            "{apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: keys}}";

    private static List<Warning> ofChange(String before, String after) {
        ApplicationSpec current = spec("", component("db", before, DB));
        return DataWarnings.ofChange(current, spec("", component("db", after, DB)));
    }

    @Test
    void namesAStoreThatTheClustersMustHave() {
        assertThat(PublishWarnings.ofDocument(spec("", component("db", DATA, DB))))
                .containsExactly(WarningCode.STORE_UNLISTED.of("keys", "db", DataSpec.REQUIRED_KEYS));
        assertThat(PublishWarnings.ofDocument(spec("", component("db", DATA, DB, STORE))))
                .isEmpty();
    }

    @Test
    void saysThatOptingInOrOutRestartsThePods() {
        assertThat(ofChange("", DATA)).containsExactly(WarningCode.DATA_ADDED.of("db"));
        assertThat(ofChange(DATA, "")).containsExactly(WarningCode.DATA_REMOVED.of("db"));
        assertThat(ofChange(DATA, "data: {store: keys, maxPause: 5m}")).isEmpty();
    }

    @Test
    void countsAComponentWithDataAsOneThatMoves() {
        assertThat(new ClaimWarnings(spec("", component("db", DATA, DB))).isPinned("db"))
                .isFalse();
        assertThat(new ClaimWarnings(spec("", component("db", "", DB))).isPinned("db"))
                .isTrue();
    }

    @Test
    void offersDataForAClaimThatPins() {
        assertThat(PublishWarnings.ofDocument(spec("", component("web", "", deployment("web", "files")))))
                .containsExactly(WarningCode.CLAIM_UNLISTED.of("files", "web"));
    }
}
