package io.qonnect.cli.remote;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests to one gateway. It uses {@link HttpURLConnection}, because {@code java.net.http} takes several times as long to start. */
public final class GatewayHttpClient {
    private static final int CONNECT_MILLIS = 10_000;

    /** The longest silence of a gateway, which sends a sign of life every 5 s while a command runs. */
    private static final int READ_MILLIS = 60_000;

    private static final int MAX_REPLY_BYTES = 4 * 1024 * 1024;

    static {
        // Java would send a POST again if its connection breaks before the reply, and a rollback would go back twice.
        System.setProperty("sun.net.http.retryPost", "false");
    }

    private final GatewayAddress address;
    private final @Nullable String caCertificates;
    private final Proxy proxy;
    private @Nullable SSLSocketFactory sockets;

    /**
     * Creates a client.
     *
     * @param caCertificates the only authorities to trust, in PEM; null = Java's
     */
    public GatewayHttpClient(GatewayAddress address, @Nullable String caCertificates, Map<String, String> environment) {
        this.address = address;
        this.caCertificates = caCertificates;
        proxy = ProxySelection.of(address, environment);
    }

    public GatewayAddress address() {
        return address;
    }

    public GatewayReply get(String path, @Nullable String token) {
        return exchange(path, token, null);
    }

    /** Posts to a route of the login, which needs no token. */
    public GatewayReply post(String path, Map<String, ?> fields) {
        return exchange(path, null, FlatJson.write(fields));
    }

    private GatewayReply exchange(String path, @Nullable String token, byte @Nullable [] body) {
        try {
            return read(send(path, token, body));
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    /**
     * Sends a request, and returns its connection when the status has arrived.
     *
     * @param body null = the request is a GET
     * @throws RequestFailed if nothing was sent
     * @throws IOException if the gateway may have got the request
     */
    HttpURLConnection send(String path, @Nullable String token, byte @Nullable [] body) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) address.url().resolve(path).toURL().openConnection(proxy);
        if (caCertificates != null && connection instanceof HttpsURLConnection tls) {
            tls.setSSLSocketFactory(sockets(caCertificates));
        }
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(READ_MILLIS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("User-Agent", "qonnect");
        connection.setRequestProperty("X-Qonnect-Request", "1");
        // A kept connection may have been closed meanwhile, and a POST on it would fail with an unknown outcome.
        connection.setRequestProperty("Connection", "close");
        if (token != null) {
            connection.setRequestProperty("Authorization", "Bearer " + token);
        }
        if (body != null) {
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
        }
        try {
            connection.connect();
        } catch (IOException e) {
            throw unreachable(e);
        }
        if (body != null) {
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
        }
        if (connection.getResponseCode() < 0) {
            throw RequestFailed.notAccepted("The server at " + address + " does not speak HTTP. Check the address.");
        }
        return connection;
    }

    static GatewayReply read(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new GatewayReply(status, in == null ? new byte[0] : in.readNBytes(MAX_REPLY_BYTES));
        }
    }

    RequestFailed unreachable(IOException cause) {
        String reason = cause instanceof UnknownHostException
                ? "its name is not known"
                : SafeText.plain(String.valueOf(cause.getMessage()), 200);
        if (cause instanceof SSLException && cause.getCause() instanceof CertificateException) {
            return RequestFailed.notAccepted("The certificate of " + address + " is not trusted: " + reason
                    + ". Name its CA with `login --ca-file`, or in $" + GatewaySelector.CA_FILE + ".");
        }
        return RequestFailed.notAccepted("The gateway " + address + " cannot be reached"
                + (proxy.equals(Proxy.NO_PROXY) ? "" : " through $HTTPS_PROXY") + ": " + reason
                + ". Check the address; without a gateway, operators use --bootstrap-servers.");
    }

    private SSLSocketFactory sockets(String pem) throws IOException {
        SSLSocketFactory known = sockets;
        if (known != null) {
            return known;
        }
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate certificate : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1)))) {
                trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            sockets = tls.getSocketFactory();
            return sockets;
        } catch (GeneralSecurityException e) {
            throw RequestFailed.notAccepted(
                    "The CA certificates for " + address + " are malformed. Give a file with certificates in PEM.");
        }
    }
}
