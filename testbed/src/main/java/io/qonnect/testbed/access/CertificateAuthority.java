package io.qonnect.testbed.access;

import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kubernetes.CertificateFactory;
import io.qonnect.testbed.kubernetes.CertificateFactory.NamedKeyPair;
import io.qonnect.testbed.kubernetes.Credentials;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.security.auth.x500.X500Principal;

/**
 * A certificate authority for servers on the loopback interface and their clients. Keys are always newly generated.
 * Certificates are valid for one day by default.
 */
public final class CertificateAuthority {
    private static final Duration VALIDITY = Duration.ofDays(1);

    private final Path folder;
    private final NamedKeyPair issuer;
    private final Duration validity;

    /**
     * A certificate and its key, as PEM files.
     *
     * @param certificate file with the certificate only
     * @param key file with the key only, without a password
     * @param both file with the key followed by the certificate, the PEM key store format of Kafka
     */
    public record Identity(Path certificate, Path key, Path both) {}

    private CertificateAuthority(Path folder, String name, Duration validity) {
        this.folder = folder;
        this.validity = validity;
        this.issuer = NamedKeyPair.named(new X500Principal("CN=" + name));
    }

    /** Creates an authority that writes its certificates and keys to the given folder. */
    public static CertificateAuthority create(String name, Path folder) {
        return create(name, folder, VALIDITY);
    }

    /** Creates an authority whose certificates are valid for the given time. */
    public static CertificateAuthority create(String name, Path folder, Duration goodFor) {
        CertificateAuthority authority = new CertificateAuthority(Folders.create(folder), name, goodFor);
        write(authority.certificate(), authority.signed(authority.issuer));
        return authority;
    }

    /** Returns the authority's own certificate, to be used as trust store. */
    public Path certificate() {
        return folder.resolve("ca.crt");
    }

    /** Signs a new certificate for {@code 127.0.0.1} and {@code localhost}, valid for servers and clients. */
    public Identity identity(String subject) {
        return identity(subject, new X500Principal("CN=" + subject));
    }

    /**
     * Signs a new certificate for a full subject, such as a Kubernetes user with a group.
     *
     * @param file prefix of the names of the certificate and key files
     */
    public Identity identity(String file, X500Principal subject) {
        NamedKeyPair owner = NamedKeyPair.named(subject);
        return store(file, owner, signed(owner));
    }

    /** Signs a new certificate for a server at an IP address. */
    public Identity identityAt(String subject, String address) {
        NamedKeyPair owner = NamedKeyPair.named(new X500Principal("CN=" + subject));
        return store(subject, owner, CertificateFactory.pem(CertificateFactory.sign(issuer, owner, validity, address)));
    }

    private Identity store(String file, NamedKeyPair owner, String certificate) {
        String key =
                CertificateFactory.pem("PRIVATE KEY", owner.keys().getPrivate().getEncoded());
        Identity identity = new Identity(
                folder.resolve(file + ".crt"), folder.resolve(file + ".key"), folder.resolve(file + ".pem"));
        write(identity.certificate, certificate);
        write(identity.key, key);
        write(identity.both, key + certificate);
        return identity;
    }

    private String signed(NamedKeyPair subject) {
        return CertificateFactory.pem(CertificateFactory.sign(issuer, subject, validity));
    }

    private static void write(Path file, String text) {
        try {
            Files.deleteIfExists(file);
            Files.createFile(file, Credentials.PRIVATE);
            Files.writeString(file, text);
        } catch (IOException failed) {
            throw new TestbedException("cannot write " + file, failed);
        }
    }
}
