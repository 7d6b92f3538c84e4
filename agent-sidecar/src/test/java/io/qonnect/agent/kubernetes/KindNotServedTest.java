package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.record.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the agent with kinds that the cluster does not serve. Administrators install and uninstall kinds, and upgrades
 * drop old API versions.
 */
class KindNotServedTest {
    private static final ObjectRef CERTIFICATE = new ObjectRef("cert-manager.io/v1beta1", "Certificate", "shop", "web");
    private static final String OLD = "/apis/cert-manager.io/v1beta1";
    private static final String NEW = "/apis/cert-manager.io/v1";
    private static final String OBJECT = "/namespaces/shop/certificates/web";

    private final FakeApiServer server = new FakeApiServer();
    private final KubeMemberClusterApi api = new KubeMemberClusterApi(server.http());

    @AfterEach
    void end() {
        server.close();
    }

    @Test
    void findsNoObjectsOfAnUnservedKind() throws ApiFailure {
        assertThat(api.find(CERTIFICATE)).isEmpty();
    }

    /**
     * A namespace must not count as empty while a kind that the server announces cannot be listed. Once the kind is no
     * longer announced, the check succeeds.
     */
    @Test
    void countsAVanishedKindAsContent() throws ApiFailure {
        server.at("/api/v1", "{'resources':[]}")
                .at(
                        "/apis",
                        "{'groups':[{'name':'cert-manager.io','preferredVersion':{'groupVersion':'cert-manager.io/v1'}}]}")
                .version(NEW, "certificates", "Certificate");
        assertThat(api.holdsOnlyDefaults("shop")).isFalse();

        server.gone(NEW);
        assertThat(api.holdsOnlyDefaults("shop")).isTrue();
    }

    /**
     * If the read did not fail, all earlier objects of the component would be created before the missing kind is
     * noticed.
     */
    @Test
    void failsToReadAnUnservedKind() {
        ApiFailure failure = catchThrowableOfType(ApiFailure.class, () -> api.get(CERTIFICATE));

        assertThat(failure.isNotServed()).isTrue();
    }

    @Test
    void failsToApplyAnUnservedKind() {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", CERTIFICATE.apiVersion()).put("kind", CERTIFICATE.kind());
        object.putObject("metadata").put("namespace", "shop").put("name", "web");

        ApiFailure failure = catchThrowableOfType(ApiFailure.class, () -> api.apply(object, true));

        assertThat(failure.reason()).isEqualTo("KindNotServed");
        assertThat(failure.isRetriable()).isFalse();
        assertThat(failure).hasMessage("the cluster does not serve Certificate of cert-manager.io/v1beta1");
    }

    @Test
    void findsAnObjectInAnotherVersion() throws ApiFailure {
        server.version(OLD, "certificates", "Certificate").at(OLD + OBJECT, certificate("v1beta1"));
        assertThat(api.get(CERTIFICATE)).isPresent();
        assertThat(api.find(CERTIFICATE)).isPresent();

        server.gone(OLD);
        server.gone(OLD + OBJECT);
        server.at("/apis/cert-manager.io", "{'versions':[{'groupVersion':'cert-manager.io/v1'}]}")
                .version(NEW, "certificates", "Certificate")
                .at(NEW + OBJECT, certificate("v1"));
        JsonNode read = api.find(CERTIFICATE).orElseThrow();

        assertThat(read.path("apiVersion").asText()).isEqualTo("cert-manager.io/v1");
        api.delete(CERTIFICATE, read);
        assertThat(server.asked).endsWith("DELETE " + NEW + OBJECT);
    }

    /** A kind may be installed at any time, and the agent receives no event about the installation. */
    @Test
    void listsAMissingKindUntilItIsServed() throws ApiFailure {
        assertThat(api.missingKinds()).isEmpty();
        assertThatThrownBy(() -> api.get(CERTIFICATE)).isInstanceOf(ApiFailure.class);
        assertThat(api.missingKinds()).containsExactly("Certificate of cert-manager.io/v1beta1");
        assertThat(api.findMissingKinds()).isFalse();

        server.version(OLD, "certificates", "Certificate").at(OLD + OBJECT, certificate("v1beta1"));
        assertThat(api.findMissingKinds()).isTrue();
        assertThat(api.missingKinds()).isEmpty();
        assertThat(api.get(CERTIFICATE)).isPresent();
    }

    /** The agent has cached the API path of the kind before the kind is uninstalled. */
    @Test
    void namesAnUninstalledKind() throws ApiFailure {
        server.version(OLD, "certificates", "Certificate").at(OLD + OBJECT, certificate("v1beta1"));
        assertThat(api.get(CERTIFICATE)).isPresent();
        server.gone(OLD);
        server.gone(OLD + OBJECT);

        ApiFailure failure = catchThrowableOfType(ApiFailure.class, () -> api.get(CERTIFICATE));

        assertThat(failure).hasMessage("the cluster does not serve Certificate of cert-manager.io/v1beta1");
        assertThat(api.missingKinds()).containsExactly("Certificate of cert-manager.io/v1beta1");
    }

    @Test
    void doesNotListTooManyMissingKinds() {
        for (int i = 0; i < 40; i++) {
            ObjectRef other = new ObjectRef("example.org/v1", "Kind" + i, "shop", "web");
            assertThatThrownBy(() -> api.get(other)).isInstanceOf(ApiFailure.class);
        }

        assertThat(api.missingKinds()).isNull();
    }

    private static String certificate(String version) {
        return "{'apiVersion':'cert-manager.io/" + version + "','kind':'Certificate',"
                + "'metadata':{'namespace':'shop','name':'web','uid':'1','resourceVersion':'2'}}";
    }
}
