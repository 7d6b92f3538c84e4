package io.qonnect.connections.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.fixture.SelfSignedKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdConnectionSettingsTest {

    @TempDir
    Path folder;

    private final List<String> problems = new ArrayList<>();

    /** The tools of etcd write the older key formats (PKCS#1, SEC 1), and Java's tools write PKCS#8. */
    @ParameterizedTest
    @CsvSource({"RSA, RSA PRIVATE KEY", "EC, EC PRIVATE KEY", "RSA, PRIVATE KEY", "EC, PRIVATE KEY"})
    void readsKeysInEveryForm(String algorithm, String form) throws Exception {
        SelfSignedKey own = SelfSignedKey.create(folder.resolve("lead"), algorithm);
        byte[] key = own.privateKey().getEncoded();
        Path keyFile = write("own.key", form, form.equals("PRIVATE KEY") ? key : innermost(key));
        Path certificate = write("own.crt", "CERTIFICATE", own.certificate().getEncoded());

        EtcdConnectionSettings access = EtcdConnectionSettings.of(
                Map.of(
                        "QONNECT_ETCD_CA", certificate.toString(),
                        "QONNECT_ETCD_CERT", certificate.toString(),
                        "QONNECT_ETCD_KEY", keyFile.toString()),
                List.of("https://etcd:2379"),
                problems);

        assertThat(problems).isEmpty();
        X509KeyManager shown = (X509KeyManager) access.identity().orElseThrow().getKeyManagers()[0];
        String alias = shown.getClientAliases(algorithm, null)[0];
        assertThat(shown.getPrivateKey(alias).getEncoded()).isEqualTo(key);
    }

    /** Extracts the bare key from its PKCS#8 wrapper: the OCTET STRING that extends to the last byte. */
    private static byte[] innermost(byte[] key) {
        for (int at = 10; at < key.length; at++) {
            int header = key[at + 1] >= 0 ? 2 : 2 + (key[at + 1] & 0x7f);
            int length = key[at + 1] >= 0
                    ? key[at + 1]
                    : header == 3 ? key[at + 2] & 0xff : (key[at + 2] & 0xff) << 8 | (key[at + 3] & 0xff);
            if (key[at] == 0x04 && at + header + length == key.length) {
                return Arrays.copyOfRange(key, at + header, key.length);
            }
        }
        throw new IllegalArgumentException("no key in there");
    }

    private Path write(String name, String type, byte[] bytes) throws Exception {
        return Files.writeString(folder.resolve(name), SelfSignedKey.pem(type, bytes));
    }

    @Test
    void saysEverythingThatIsWrongAtOnce() {
        EtcdConnectionSettings.of(
                Map.of("QONNECT_ETCD_CA", "/no/such/file", "QONNECT_ETCD_USER", "lead"),
                List.of("https://etcd-1:2379", "http://etcd-2:2379"),
                problems);

        assertThat(problems)
                .containsExactly(
                        "QONNECT_ETCD_CA is \"/no/such/file\"; it must be a file that can be read.",
                        "QONNECT_ETCD_USER and QONNECT_ETCD_PASSWORD_FILE belong together; set both or none.",
                        "etcd is named by https:// and by http:// (https://etcd-1:2379, http://etcd-2:2379); all members"
                                + " must be one or the other.");
    }

    /**
     * A certificate with a plain HTTP endpoint must be refused, because a user who configures a certificate expects an
     * encrypted connection.
     */
    @Test
    void refusesCertificatesWhereNothingWouldBeSecured() throws Exception {
        Path file = Files.createFile(folder.resolve("ca.crt"));

        EtcdConnectionSettings.of(Map.of("QONNECT_ETCD_CA", file.toString()), List.of("http://etcd:2379"), problems);

        assertThat(problems).singleElement().asString().contains("write https://, or unset them");
    }

    @Test
    void saysWhatAFileMustHold() throws Exception {
        Path file = Files.writeString(folder.resolve("ca.crt"), "nothing of use");

        EtcdConnectionSettings.of(Map.of("QONNECT_ETCD_CA", file.toString()), List.of("https://etcd:2379"), problems);

        assertThat(problems).singleElement().asString().contains("it must be certificates in PEM");
    }
}
