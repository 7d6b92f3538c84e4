package io.qonnect.testbed.sim.http;

import io.qonnect.testbed.kubernetes.CertificateFactory;
import io.qonnect.testbed.kubernetes.CertificateFactory.NamedKeyPair;
import io.qonnect.testbed.kubernetes.Credentials;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;

/** A key and self-signed certificate for the loopback address, which clients are told to trust. */
public final class Certificate {
    private static final char[] NO_PASSWORD = new char[0];
    private static final Duration VALID = Duration.ofDays(365);

    private static final String ALIAS = "sim";

    private final KeyStore store;

    private Certificate(KeyStore store) {
        this.store = store;
    }

    /** Reads the certificate from a file and its key from beside it, or creates both when absent. */
    public static Certificate at(Path file) {
        Path keys = file.resolveSibling(file.getFileName() + ".p12");
        if (Files.exists(keys)) {
            return read(keys);
        }
        Certificate created = create();
        created.write(file, keys);
        return created;
    }

    private static Certificate read(Path keys) {
        try (InputStream in = Files.newInputStream(keys)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(in, NO_PASSWORD);
            return new Certificate(store);
        } catch (GeneralSecurityException | IOException unusable) {
            throw new IllegalStateException("the key in " + keys + " cannot be used", unusable);
        }
    }

    private static Certificate create() {
        try {
            NamedKeyPair server = NamedKeyPair.named(new X500Principal("CN=qonnect-sim"));
            X509Certificate certificate = CertificateFactory.sign(server, server, VALID);
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(
                    ALIAS, server.keys().getPrivate(), NO_PASSWORD, new java.security.cert.Certificate[] {certificate});
            return new Certificate(store);
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException("a certificate cannot be made", impossible);
        }
    }

    /** Writes the certificate as PEM and its key beside it, readable only by the current user. */
    private void write(Path file, Path keys) {
        try {
            Files.writeString(file, CertificateFactory.pem((X509Certificate) store.getCertificate(ALIAS)));
            Files.createFile(keys, Credentials.PRIVATE);
            try (OutputStream out = Files.newOutputStream(keys)) {
                store.store(out, NO_PASSWORD);
            }
        } catch (GeneralSecurityException | IOException failed) {
            throw new IllegalStateException("cannot write " + file, failed);
        }
    }

    /** Returns the TLS context for a server with this certificate. */
    public SSLContext context() {
        try {
            KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(store, NO_PASSWORD);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(managers.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException unusable) {
            throw new IllegalStateException("a certificate cannot be used", unusable);
        }
    }
}
