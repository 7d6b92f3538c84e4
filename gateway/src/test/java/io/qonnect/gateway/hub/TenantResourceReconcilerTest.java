package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.tenant.Tenant;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TenantResourceReconcilerTest {
    private static final String SETTINGS =
            "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"settings\"}}";
    private static final String NOTHING = "{quota: {components: 0}}";
    private static final String TWO = "{quota: {components: 2, enforce: true}}";
    private final InMemoryHub hub = new InMemoryHub();
    private final InMemoryTenants tenants = hub.tenants;

    @BeforeEach
    void serveTenants() {
        tenants.served = true;
    }

    private Tenant shop() {
        return tenants.limitsOf("shop").orElseThrow();
    }

    private boolean hasApplication() {
        return hub.model.read(state -> !state.view().wishes().isEmpty());
    }

    private void runUnder(String name, String spec) throws IOException {
        tenants.apply(name, spec);
        hub.apply("web", SETTINGS);
        hub.pass(10);
        assertThat(hasApplication()).isTrue();
    }

    @Test
    void showsLimitsAndUseAndThenWritesNothing() throws IOException {
        runUnder("shop", TWO);
        assertThat(tenants.reason("shop")).isEqualTo("InForce");
        assertThat(shop().owner()).isEqualTo("hub/main");
        assertThat(tenants.json("shop").at("/status/summary/components").asText())
                .isEqualTo("1 of 2");

        int writes = tenants.statusWrites;
        hub.pass(700);
        assertThat(tenants.statusWrites).isEqualTo(writes);
        assertThat(tenants.recordsSent).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", Tenant.DEFAULT})
    void anApplicationDoesNotSlipInBeforeTheTenantOfItsCommit(String name) throws IOException {
        hub.apply("web", SETTINGS);
        hub.pass(4);
        tenants.apply(name, NOTHING);
        hub.pass(10);
        assertThat(hasApplication()).isFalse();
        assertThat(hub.reason("web")).isEqualTo("Refused");

        tenants.apply(name, TWO);
        hub.pass(3);
        assertThat(hasApplication()).isTrue();
    }

    @Test
    void aGenerousDefaultDoesNotAdmitWhatTheOwnTenantOfTheCommitRefuses() throws IOException {
        tenants.apply(Tenant.DEFAULT, TWO);
        hub.pass(3);
        hub.apply("web", SETTINGS);
        hub.pass(2);
        tenants.apply("shop", NOTHING);
        hub.pass(10);
        assertThat(hasApplication()).isFalse();
    }

    @Test
    void anInvalidTenantHoldsApplicationsOnlyUntilThereAreLimits() throws IOException {
        tenants.apply("shop", "{quota: {cpus: 1}}");
        hub.apply("web", SETTINGS);
        hub.pass(60);
        assertThat(tenants.json("shop").at("/status/conditions/0/message").asText())
                .contains("Write \"cpu\"");
        assertThat(hub.reason("web")).isEqualTo(TenantGate.REASON);
        assertThat(hasApplication()).isFalse();

        tenants.set("shop", TWO, ChangeHeaders.NONE);
        hub.pass(3);
        assertThat(hasApplication()).isTrue();
    }

    @Test
    void aHubWithoutTheDefinitionDelaysNothing() throws IOException {
        tenants.served = false;
        hub.apply("web", SETTINGS);
        hub.pass(1);
        assertThat(hasApplication()).isTrue();
    }

    @Test
    void aChangeThatIsRevertedWhileStreamsIsDownEndsAsTheResourceSays() throws IOException {
        runUnder("shop", TWO);
        hub.streamsRuns = false;
        tenants.apply("shop", NOTHING);
        hub.pass(200);
        tenants.apply("shop", TWO);
        hub.pass(2);
        hub.streamsRuns = true;
        hub.pass(2);
        assertThat(shop().quota().components()).isEqualTo(2);
        assertThat(tenants.reason("shop")).isEqualTo("InForce");
    }

    @Test
    void adoptsATenantOfTheCommandLineAndYieldsToATakeOver() throws IOException {
        tenants.set("shop", NOTHING, ChangeHeaders.NONE);
        runUnder("shop", TWO);

        tenants.set("shop", NOTHING, ChangeHeaders.NONE.takingOver(true));
        hub.pass(700);
        assertThat(tenants.reason("shop")).isEqualTo("TakenOver");
        assertThat(shop().quota().components()).isZero();

        tenants.json("shop").withObject("/metadata/annotations").put(HubResource.TAKE_OVER, "1");
        hub.pass(3);
        assertThat(shop().quota().components()).isEqualTo(2);
    }

    @Test
    void leavesTheTenantOfAnotherHubAlone() throws IOException {
        tenants.set("shop", NOTHING, ChangeHeaders.NONE.ownedBy("hub/other"));
        tenants.apply("shop", TWO);
        hub.pass(300);
        assertThat(tenants.json("shop").at("/status/code").asText()).isEqualTo(ErrorCodes.TENANT_OWNED);
        assertThat(tenants.recordsSent).isEqualTo(2);

        tenants.delete("shop");
        hub.pass(3);
        assertThat(tenants.hasAny()).isFalse();
        assertThat(shop().owner()).isEqualTo("hub/other");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", Tenant.DEFAULT})
    void aDeletionWaitsForTheLastApplication(String name) throws IOException {
        runUnder(name, TWO);
        tenants.delete(name);
        hub.pass(300);
        assertThat(tenants.reason(name)).isEqualTo("InUse");
        assertThat(tenants.limitsOf("shop")).isPresent();

        hub.delete("web");
        hub.pass(30);
        assertThat(tenants.hasAny()).isFalse();
        assertThat(tenants.limitsOf("shop")).isEmpty();
    }

    @Test
    void aPrunedTenantDoesNotAdmitWhatItHadRefused() throws IOException {
        tenants.apply("shop", NOTHING);
        hub.apply("web", SETTINGS);
        hub.pass(5);
        tenants.delete("shop");
        hub.pass(100);
        assertThat(hasApplication()).isFalse();

        tenants.apply("shop", "{deletionPolicy: Delete}");
        hub.pass(10);
        assertThat(tenants.hasAny()).isFalse();
        assertThat(hasApplication()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"policy", "misspelt policy", "cascade", "definition", "finalizer"})
    void theLimitsOutliveTheirResource(String way) throws IOException {
        tenants.apply("shop", TWO);
        hub.pass(3);
        switch (way) {
            case "policy" -> tenants.apply("shop", "{deletionPolicy: Orphan}");
            case "misspelt policy" -> tenants.apply("shop", "{deletionPolicy: orphan}");
            case "cascade" -> tenants.orphan("shop");
            case "definition" -> tenants.definitionIsRemoved = true;
            default -> tenants.remove("shop");
        }
        tenants.find("shop").ifPresent(left -> tenants.delete("shop"));
        hub.pass(130);

        assertThat(tenants.hasAny()).isFalse();
        assertThat(shop().quota().components()).isEqualTo(2);
        assertThat(shop().owner()).isNull();
    }

    @Test
    void aResourceThatIsDeletedBeforeIntakeAnswersLeavesNoLimits() throws IOException {
        hub.streamsRuns = false;
        tenants.apply("shop", TWO);
        hub.pass(1);
        tenants.delete("shop");
        hub.pass(5);
        hub.streamsRuns = true;
        hub.pass(5);
        assertThat(tenants.hasAny()).isFalse();
        assertThat(tenants.limitsOf("shop")).isEmpty();
    }

    @Test
    void recoversOnceStreamsIsUpgraded() throws IOException {
        tenants.streamsIsOld = true;
        tenants.apply("shop", TWO);
        tenants.apply("plain", NOTHING);
        hub.pass(3);
        assertThat(tenants.json("shop").at("/status/conditions/0/message").asText())
                .contains("Upgrade Streams");
        assertThat(tenants.reason("plain")).isEqualTo("InForce");

        tenants.streamsIsOld = false;
        hub.pass(610);
        assertThat(shop().quota().enforced()).isTrue();
        assertThat(tenants.limitsOf("plain").map(Tenant::owner)).contains("hub/main");
    }
}
