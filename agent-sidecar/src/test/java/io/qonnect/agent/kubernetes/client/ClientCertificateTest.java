package io.qonnect.agent.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.qonnect.kb.fixture.SelfSignedKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.interfaces.ECKey;
import java.util.Base64;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kubeconfigs of kubeadm, kind and K3s contain a client certificate instead of a token. */
class ClientCertificateTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"RSA, PRIVATE KEY", "EC, PRIVATE KEY", "RSA, RSA PRIVATE KEY", "EC, EC PRIVATE KEY"})
    void isSentToTheServer(String algorithm, String form) throws Exception {
        SelfSignedKey ours = SelfSignedKey.create(folder.resolve("agent"), algorithm);
        SelfSignedKey theirs = SelfSignedKey.create(folder.resolve("server"), "EC");
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new ClientCertificateConfigurator(context(theirs, ours)));
        server.createContext("/", exchange -> {
            seen.add(((HttpsExchange) exchange)
                    .getSSLSession()
                    .getPeerPrincipal()
                    .getName());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        try {
            Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), """
                    apiVersion: v1
                    kind: Config
                    current-context: one
                    contexts: [{name: one, context: {cluster: one, user: one}}]
                    clusters: [{name: one, cluster: {server: "https://127.0.0.1:%d", certificate-authority-data: %s}}]
                    users: [{name: one, user: {client-certificate-data: %s, client-key-data: %s}}]
                    """.formatted(
                            server.getAddress().getPort(),
                            pem("CERTIFICATE", theirs.certificate().getEncoded()),
                            pem("CERTIFICATE", ours.certificate().getEncoded()),
                            pem(form, key(ours, form))));

            KubeClients.of(kubeconfig).calls().get("/version");

            assertThat(seen).containsExactly("CN=agent");
        } finally {
            server.stop(0);
        }
    }

    private static byte[] key(SelfSignedKey owner, String form) throws Exception {
        PrivateKey key = owner.privateKey();
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(key.getEncoded());
        return switch (form) {
            case "RSA PRIVATE KEY" -> info.parsePrivateKey().toASN1Primitive().getEncoded();
            case "EC PRIVATE KEY" -> // encode the key as Go does: including the public key, which the JDK's encoding
                // lacks
                new ECPrivateKey(
                                ((ECKey) key).getParams().getOrder().bitLength(),
                                ECPrivateKey.getInstance(info.parsePrivateKey()).getKey(),
                                SubjectPublicKeyInfo.getInstance(owner.certificate()
                                                .getPublicKey()
                                                .getEncoded())
                                        .getPublicKeyData(),
                                info.getPrivateKeyAlgorithm().getParameters())
                        .getEncoded();
            default -> key.getEncoded();
        };
    }

    private static String pem(String what, byte[] bytes) {
        String text = SelfSignedKey.pem(what, bytes);
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static SSLContext context(SelfSignedKey server, SelfSignedKey known) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("one", known.certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(server.keyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    /** Requires a client certificate. */
    private static final class ClientCertificateConfigurator extends HttpsConfigurator {
        ClientCertificateConfigurator(SSLContext context) {
            super(context);
        }

        @Override
        public void configure(HttpsParameters parameters) {
            SSLParameters asked = getSSLContext().getDefaultSSLParameters();
            asked.setNeedClientAuth(true);
            parameters.setSSLParameters(asked);
        }
    }
}
