package io.qonnect.testbed.kubernetes;

import io.qonnect.testbed.TestbedException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Makes keys and certificates for servers on loopback and their clients. */
public final class CertificateFactory {
    private static final AtomicLong SERIAL = new AtomicLong(1);

    /**
     * How far the start of a certificate's validity is backdated, so that processes whose clock is set back accept the
     * certificate.
     */
    private static final Duration BACKDATING = Duration.ofDays(1);

    /** The issuer or subject of a certificate: an X.500 name and its key pair. */
    public record NamedKeyPair(X500Principal name, KeyPair keys) {
        /** Generates a key pair for the given name. */
        public static NamedKeyPair named(X500Principal name) {
            return new NamedKeyPair(name, keyPair());
        }
    }

    private CertificateFactory() {}

    static KeyPair keyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("this Java has no elliptic curve keys", impossible);
        }
    }

    /**
     * Signs a certificate for {@code 127.0.0.1} and {@code localhost}. A self-signed certificate is also marked as a
     * certificate authority.
     */
    public static X509Certificate sign(NamedKeyPair issuer, NamedKeyPair subject, Duration validity) {
        return sign(issuer, subject, validity, "127.0.0.1");
    }

    /** Signs a certificate for an IP address and {@code localhost}. */
    public static X509Certificate sign(NamedKeyPair issuer, NamedKeyPair subject, Duration validity, String address) {
        Instant now = Instant.now();
        var certificate = new JcaX509v3CertificateBuilder(
                issuer.name(),
                BigInteger.valueOf(SERIAL.getAndIncrement()),
                Date.from(now.minus(BACKDATING)),
                Date.from(now.plus(validity)),
                subject.name(),
                subject.keys().getPublic());
        try {
            certificate.addExtension(Extension.basicConstraints, true, new BasicConstraints(issuer.equals(subject)));
            certificate.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
            }));
            certificate.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName[] {
                new GeneralName(GeneralName.iPAddress, address), new GeneralName(GeneralName.dNSName, "localhost")
            }));
            var signer = new JcaContentSignerBuilder("SHA256withECDSA")
                    .build(issuer.keys().getPrivate());
            return new JcaX509CertificateConverter().getCertificate(certificate.build(signer));
        } catch (CertIOException | OperatorCreationException | GeneralSecurityException failed) {
            throw new TestbedException("cannot sign a certificate for " + subject.name(), failed);
        }
    }

    public static String pem(X509Certificate certificate) {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (GeneralSecurityException failed) {
            throw new TestbedException(
                    "cannot encode the certificate of " + certificate.getSubjectX500Principal(), failed);
        }
    }

    public static String pem(String type, byte[] bytes) {
        String body = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(bytes);
        return "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n";
    }
}
