package io.qonnect.connections;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

/** Loads PEM certificates and keys, as written by the tools of etcd and Kubernetes, for Java's TLS. */
public final class PemLoader {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (|RSA |EC )PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END \\1PRIVATE KEY-----");

    /** Password of key stores that exist only in memory. */
    private static final char[] NO_PASSWORD = {};

    private PemLoader() {}

    /** Creates a trust manager that accepts only these certificates and those signed by them. */
    public static TrustManagerFactory trust(byte[] certificates) throws IOException, GeneralSecurityException {
        KeyStore store = emptyStore();
        for (Certificate certificate : certificates(certificates)) {
            store.setCertificateEntry("trusted-" + store.size(), certificate);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust;
    }

    /**
     * Creates a key manager from a certificate chain and a private key. The chain must begin with the certificate that
     * belongs to the key.
     */
    public static KeyManagerFactory identity(byte[] certificates, byte[] key)
            throws IOException, GeneralSecurityException {
        Certificate[] chain = certificates(certificates).toArray(Certificate[]::new);
        KeyStore store = emptyStore();
        store.setKeyEntry("own", key(key, chain[0].getPublicKey()), NO_PASSWORD, chain);
        KeyManagerFactory identity = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        identity.init(store, NO_PASSWORD);
        return identity;
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static Collection<? extends Certificate> certificates(byte[] pem) throws GeneralSecurityException {
        Collection<? extends Certificate> all =
                CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem));
        if (all.isEmpty()) {
            throw new CertificateException("there is no certificate");
        }
        return all;
    }

    private static PrivateKey key(byte[] text, PublicKey belongsTo) throws GeneralSecurityException {
        Matcher pem = KEY.matcher(new String(text, StandardCharsets.ISO_8859_1));
        if (!pem.find()) {
            throw new KeyException("there is no private key without a password");
        }
        byte[] written = Base64.getMimeDecoder().decode(pem.group(2));
        byte[] key = pem.group(1).isEmpty() ? written : toPkcs8(written, belongsTo);
        return KeyFactory.getInstance(belongsTo.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(key));
    }

    /**
     * Converts a key from the older formats PKCS 1 (RSA) and SEC 1 (elliptic curves), which most tools write for etcd,
     * to PKCS 8, which Java reads: {@code SEQUENCE { INTEGER 0, algorithm, OCTET STRING { key } }}. The algorithm is
     * copied from the start of the public key: {@code SEQUENCE { algorithm, BIT STRING }}.
     */
    private static byte[] toPkcs8(byte[] key, PublicKey belongsTo) {
        byte[] from = belongsTo.getEncoded();
        int begin = from[1] >= 0 ? 2 : 2 + (from[1] & 0x7f);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes(new byte[] {0x02, 0x01, 0x00});
        content.write(from, begin, 2 + from[begin + 1]);
        content.writeBytes(element(0x04, key));
        return element(0x30, content.toByteArray());
    }

    /** Encodes a DER element. A length below 128 takes one byte; a longer one is preceded by its number of bytes. */
    private static byte[] element(int tag, byte[] content) {
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        if (content.length > 0xff) {
            element.write(0x82);
            element.write(content.length >> 8);
        } else if (content.length > 0x7f) {
            element.write(0x81);
        }
        element.write(content.length);
        element.writeBytes(content);
        return element.toByteArray();
    }
}
