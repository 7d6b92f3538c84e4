package io.qonnect.client.install;

import io.qonnect.client.RequestFailed;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.jspecify.annotations.Nullable;

/** A certificate with its private key: that of the broker, or of the authority that its clients trust. */
record KeyedCertificate(PrivateKey key, X509CertificateHolder certificate) {
    private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(30 * 365);
    private static final Duration BROKER_LIFETIME = Duration.ofDays(3 * 365);
    /** The error of a member's clock that is tolerated. */
    private static final Duration BACKDATING = Duration.ofDays(1);

    /** Creates an authority. Its name is unique, so that the name of an issuer shows who has signed. */
    static KeyedCertificate newAuthority(Instant now) {
        return sign(null, "QONNECT Kafka " + UUID.randomUUID(), List.of(), now);
    }

    KeyedCertificate issue(List<String> hosts, Instant now) {
        return sign(this, "qonnect-kafka", hosts, now);
    }

    boolean isIssued(KeyedCertificate authority, List<String> hosts) {
        return certificate.getIssuer().equals(authority.certificate.getSubject())
                && names(hosts)
                        .equals(GeneralNames.fromExtensions(
                                certificate.getExtensions(), Extension.subjectAlternativeName));
    }

    Instant end() {
        return certificate.getNotAfter().toInstant();
    }

    private static KeyedCertificate sign(
            @Nullable KeyedCertificate issuer, String name, List<String> hosts, Instant now) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            X500Name subject = new X500Name("CN=" + name);
            var builder = new JcaX509v3CertificateBuilder(
                    issuer == null ? subject : issuer.certificate.getSubject(),
                    new BigInteger(Long.SIZE * 2, new SecureRandom()),
                    Date.from(now.minus(BACKDATING)),
                    Date.from(now.plus(issuer == null ? AUTHORITY_LIFETIME : BROKER_LIFETIME)),
                    subject,
                    keys.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(issuer == null));
            builder.addExtension(
                    Extension.keyUsage,
                    true,
                    new KeyUsage(issuer == null ? KeyUsage.keyCertSign : KeyUsage.digitalSignature));
            if (issuer != null) {
                builder.addExtension(
                        Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
                builder.addExtension(Extension.subjectAlternativeName, false, names(hosts));
            }
            return new KeyedCertificate(
                    keys.getPrivate(),
                    builder.build(new JcaContentSignerBuilder("SHA256withECDSA")
                            .build(issuer == null ? keys.getPrivate() : issuer.key)));
        } catch (GeneralSecurityException | IOException | OperatorCreationException failed) {
            throw new IllegalStateException("This Java cannot sign a certificate", failed);
        }
    }

    private static GeneralNames names(List<String> hosts) {
        return new GeneralNames(hosts.stream()
                .map(host ->
                        new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new));
    }

    /** Reads what {@link #keyStore} has written into a Secret. */
    static KeyedCertificate parse(String secret, String keyStore) {
        String remedy = "The Secret " + secret
                + " has no key and certificate in PEM. Restore it, or delete it to get a new one.";
        try (PEMParser pem = new PEMParser(new StringReader(keyStore))) {
            if (pem.readObject() instanceof PrivateKeyInfo key
                    && pem.readObject() instanceof X509CertificateHolder certificate) {
                return new KeyedCertificate(new JcaPEMKeyConverter().getPrivateKey(key), certificate);
            }
            throw RequestFailed.notAccepted(remedy);
        } catch (IOException damaged) {
            throw RequestFailed.notAccepted(List.of(remedy, String.valueOf(damaged.getMessage())));
        }
    }

    /** Returns the key as PKCS #8 and then the certificate, which is the key store that Kafka calls PEM. */
    String keyStore() {
        return pem(true);
    }

    String trustStore() {
        return pem(false);
    }

    private String pem(boolean withKey) {
        StringWriter text = new StringWriter();
        try (PemWriter pem = new PemWriter(text)) {
            if (withKey) {
                pem.writeObject(new PemObject("PRIVATE KEY", key.getEncoded()));
            }
            pem.writeObject(new PemObject("CERTIFICATE", certificate.getEncoded()));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return text.toString();
    }
}
