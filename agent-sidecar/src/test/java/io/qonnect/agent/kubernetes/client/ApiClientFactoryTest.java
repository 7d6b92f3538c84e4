package io.qonnect.agent.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.ApiClient;
import io.qonnect.kb.fixture.SelfSignedKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiClientFactoryTest {
    @TempDir
    private Path folder;

    @Test
    void failsWithoutAPodOrKubeconfig() {
        assertThatThrownBy(() -> ApiClientFactory.ofPod(Map.of()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("names no file");
    }

    /** Rancher serves many clusters under one address. */
    @Test
    void acceptsAServerWithAPath() throws Exception {
        assertThat(of("server: https://many/k8s/clusters/c-1/").getBasePath())
                .isEqualTo("https://many/k8s/clusters/c-1");
    }

    @Test
    void usesTlsWithoutAScheme() throws Exception {
        assertThat(of("server: \"one:6443\"").getBasePath()).isEqualTo("https://one:6443");
    }

    @Test
    void rejectsAnInvalidAddress() {
        assertThatThrownBy(() -> of("server: \"ftp://one\""))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("ftp");
    }

    @Test
    void trustsOnlyTheAuthorityOfTheKubeconfig() throws Exception {
        String authority = Base64.getEncoder().encodeToString(authority().getBytes(StandardCharsets.US_ASCII));

        ApiClient access = of("server: https://one, certificate-authority-data: " + authority);

        assertThat(access.getHttpClient().x509TrustManager().getAcceptedIssuers())
                .containsExactly(known()[0]);
    }

    @Test
    void rejectsAnInvalidAuthority() {
        String nothing = Base64.getEncoder().encodeToString(new byte[] {'\n'});

        assertThatThrownBy(() -> of("server: https://one, certificate-authority-data: " + nothing))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("kubeconfig")
                .hasMessageContaining("certificate");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | is empty",
                "'# made by touch' | is empty",
                "--- | is not a kubeconfig",
                "hush | is not a kubeconfig",
                "users: [{token: hush | is not a kubeconfig"
            })
    void namesAFileThatIsNoKubeconfig(String text, String message) throws IOException {
        Path file = Files.writeString(folder.resolve("kubeconfig"), text);
        assertThatThrownBy(() -> ApiClientFactory.of(file, () -> 0))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file + " " + message)
                .hasMessageNotContaining("hush");
    }

    @Test
    void readsAKubeconfigThatPowerShellWrote() throws IOException {
        of("server: https://one");
        Path file = folder.resolve("kubeconfig");
        Files.writeString(file, "\uFEFF" + Files.readString(file), StandardCharsets.UTF_16LE);
        assertThat(ApiClientFactory.of(file, () -> 0).getBasePath()).isEqualTo("https://one");
    }

    private ApiClient of(String cluster) throws IOException {
        Path file = Files.writeString(folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: one
                contexts: [{name: one, context: {cluster: one, user: one}}]
                clusters: [{name: one, cluster: {%s}}]
                users: [{name: one, user: {token: one}}]
                """.formatted(cluster));
        return ApiClientFactory.of(file, () -> 0);
    }

    /** Returns a certificate that this JVM trusts, as PEM. */
    private static String authority() throws Exception {
        return SelfSignedKey.pem("CERTIFICATE", known()[0].getEncoded());
    }

    private static X509Certificate[] known() throws Exception {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        return Stream.of(factory.getTrustManagers())
                .map(X509TrustManager.class::cast)
                .findFirst()
                .orElseThrow()
                .getAcceptedIssuers();
    }
}
