package io.qonnect.routes.etcd;

import io.qonnect.connections.LogThrottle;
import io.qonnect.connections.etcd.EtcdConnectionSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out why TLS connections to etcd fail. The etcd client retries until the call times out, and does not report
 * that the members refuse the connection.
 */
final class TlsFailureProbe {
    private static final Logger LOG = LoggerFactory.getLogger(TlsFailureProbe.class);
    private static final int MILLIS = 2_000;

    private final EtcdConnectionSettings access;
    private final LogThrottle throttle = new LogThrottle();
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    TlsFailureProbe(EtcdConnectionSettings access) {
        this.access = access;
    }

    /**
     * Tries a TLS handshake with the etcd endpoints, and logs the first TLS error. Runs on a separate thread, so that
     * it does not delay the renewal of the lease.
     */
    void explain() {
        if (access.isSecured() && last.isDone()) {
            last = CompletableFuture.runAsync(
                    () -> access.endpoints().stream()
                            .flatMap(endpoint -> tlsError(URI.create(endpoint)).stream())
                            .findFirst()
                            .filter(why -> throttle.isDue(why, System.nanoTime()))
                            .ifPresent(why -> LOG.warn(
                                    "TLS with etcd fails; check QONNECT_ETCD_CA (trusted CAs) and QONNECT_ETCD_CERT (client certificate). why={}",
                                    why)),
                    Thread.ofPlatform().daemon()::start);
        }
    }

    private Optional<String> tlsError(URI member) {
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(member.getHost(), member.getPort()), MILLIS);
            plain.setSoTimeout(MILLIS);
            try (SSLSocket tls = (SSLSocket)
                    access.tls().getSocketFactory().createSocket(plain, member.getHost(), member.getPort(), true)) {
                SSLParameters parameters = tls.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                tls.setSSLParameters(parameters);
                tls.startHandshake();
                // read once, because a server rejects a client certificate only after the handshake. A server that
                // accepts the certificate sends nothing before a request
                var _ = tls.getInputStream().read();
            }
            return Optional.empty();
        } catch (SSLException | GeneralSecurityException refused) {
            return Optional.of(member + ": " + refused.getMessage());
        } catch (IOException silent) {
            LOG.debug("An etcd member does not answer. member={}", member, silent);
            return Optional.empty();
        }
    }
}
