package io.qonnect.connections.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaClientConfigReaderTest {
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"edge-7\" password=\"hush\"";

    @TempDir
    Path folder;

    private final List<String> problems = new ArrayList<>();

    private Map<String, String> read(String... lines) throws IOException {
        Path file = Files.write(folder.resolve("client.properties"), List.of(lines));
        Map<String, String> settings =
                KafkaClientConfigReader.read(KafkaConnectionSettings.FILE, file.toString(), problems);
        problems.replaceAll(problem -> problem.replace(folder.toString(), ""));
        return settings;
    }

    @Test
    void passesCredentialsToClientsWithoutShowingThem() throws IOException {
        Map<String, String> settings =
                read("security.protocol=SASL_SSL", "sasl.mechanism=PLAIN", "sasl.jaas.config=" + LOGIN + ";");

        assertThat(problems).isEmpty();
        KafkaConnectionSettings access = new KafkaConnectionSettings("kafka:9093", settings);
        assertThat(access.client(Map.of("acks", "all")))
                .containsEntry("acks", "all")
                .containsEntry("bootstrap.servers", "kafka:9093")
                .containsEntry("security.protocol", "SASL_SSL");
        assertThat(access.toString()).contains("sasl.jaas.config").doesNotContain("hush");
    }

    @Test
    void refusesForeignSettingsWithAllProblems() throws IOException {
        read(
                "linger.ms=5",
                "enable.idempotence=false",
                "security.protocol=SASL_TLS",
                "sasl.mechnism=PLAIN",
                "ssl.truststore.location=/no/such/file");

        assertThat(problems)
                .containsExactly(
                        "/client.properties: enable.idempotence and linger.ms must not be set here. Allowed are security.*,"
                                + " ssl.*, sasl.*, config.providers, client.dns.lookup and connections.max.idle.ms;"
                                + " QONNECT sets the rest, and is told elsewhere where the brokers are.",
                        "/client.properties: sasl.mechnism is no setting of Kafka's clients. Write \"sasl.mechanism\""
                                + " if you meant that.",
                        "/client.properties: Invalid value SASL_TLS for configuration security.protocol: String must"
                                + " be one of (case insensitive): SASL_SSL, PLAINTEXT, SSL, SASL_PLAINTEXT.",
                        "/client.properties: ssl.truststore.location is \"/no/such/file\"; it must be a file that can"
                                + " be read.");
    }

    @Test
    void neverShowsPrivateKey() throws IOException {
        read(
                "security.protocol=SSL",
                "ssl.keystore.type=PEM",
                "ssl.keystore.key=-----BEGIN PRIVATE KEY-----",
                "MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQDExample",
                "aGVsbG8gd29ybGQ=",
                "-----END PRIVATE KEY-----");

        assertThat(problems)
                .anyMatch(problem -> problem.contains("a line begins with no name of a setting."))
                .noneMatch(problem -> problem.contains("MII") || problem.contains("aGVs"));
    }

    @Test
    void findsClientErrorsWithoutShowingPassword() throws IOException {
        read("security.protocol=SASL_SSL", "sasl.mechanism=PLAIN", "sasl.jaas.config=" + LOGIN);

        assertThat(problems)
                .containsExactly(
                        "/client.properties: Kafka's clients cannot use it: JAAS config entry not terminated by"
                                + " semi-colon.");
    }

    @Test
    void saysWhereJarsOfOtherVendorsGo() throws IOException {
        read("security.protocol=SASL_SSL", "sasl.mechanism=PLAIN", "sasl.jaas.config=org.example.Login required;");
        read("security.protocol=SASL_SSL", "sasl.client.callback.handler.class=org.example.Handler");

        assertThat(problems)
                .hasSize(2)
                .allSatisfy(problem -> assertThat(problem)
                        .contains("org.example.")
                        .endsWith(". Put the jar that has it into the folder that QONNECT_KAFKA_JARS names."));
    }

    /**
     * Credentials that would not be used must be refused. Otherwise Kafka's client would connect in plain text and send
     * no password, and nobody would notice.
     */
    @Test
    void refusesCredentialsThatWouldNotBeUsed() throws IOException {
        read("sasl.mechanism=PLAIN", "sasl.jaas.config=" + LOGIN + ";");

        assertThat(problems).singleElement().asString().contains("security.protocol is not set");
    }

    @Test
    void takesPasswordsFromWhereConfigProvidersFindThem() throws IOException {
        Path login = Files.writeString(folder.resolve("login.properties"), "user=edge-7\n");
        Files.writeString(folder.resolve("password"), "hush");

        Map<String, String> settings = read(
                "security.protocol=SASL_SSL",
                "sasl.mechanism=PLAIN",
                "config.providers=file,secret",
                "config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider",
                "config.providers.secret.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider",
                "sasl.jaas.config="
                        + LOGIN.replace("edge-7", "${file:" + login + ":user}")
                                .replace("hush", "${secret:" + folder + ":password}")
                        + ";");

        assertThat(problems).isEmpty();
        assertThat(settings)
                .containsEntry("sasl.jaas.config", LOGIN + ";")
                .containsOnlyKeys("security.protocol", "sasl.mechanism", "sasl.jaas.config");
    }

    /** A variable without a value must be reported, because Kafka would send the variable's name as the password. */
    @Test
    void saysWhichVariableHasNoValue() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret.properties"), "user=edge-7\n");

        read(
                "security.protocol=SASL_SSL",
                "config.providers=file",
                "config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider",
                "ssl.key.password=${file:" + secret + ":password}");

        assertThat(problems)
                .containsExactly("/client.properties: ssl.key.password has ${file:/secret.properties:password}, for"
                        + " which there is no value.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAFileWithAByteOrderMark(Charset charset) throws IOException {
        Path file = Files.writeString(folder.resolve("windows.properties"), "\uFEFFsecurity.protocol=SSL\r\n", charset);

        assertThat(KafkaClientConfigReader.read(KafkaConnectionSettings.FILE, file.toString(), problems))
                .isEqualTo(Map.of("security.protocol", "SSL"));
        assertThat(problems).isEmpty();
    }

    @Test
    void namesMissingConfigProvider() throws IOException {
        read("security.protocol=SSL", "config.providers=vault", "config.providers.vault.class=org.example.Vault");

        assertThat(problems)
                .singleElement()
                .asString()
                .startsWith("/client.properties: config.providers cannot be used: ")
                .contains("org.example.Vault");
    }

    @Test
    void saysWhichVariableNamesAFileThatIsNotThere() {
        KafkaConnectionSettings.of(Map.of("QONNECT_KAFKA_CONFIG", "/no/such/file"), problems);

        assertThat(problems)
                .containsExactly(
                        "QONNECT_BOOTSTRAP_SERVERS is not set; it must be HOST:PORT of Kafka, several separated by"
                                + " commas.",
                        "QONNECT_KAFKA_CONFIG is \"/no/such/file\"; it must be a file of Kafka client settings that"
                                + " can be read.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bootstrap.servers=kafka.example.org:9092\nacks=all\nsession.timeout.ms=45000",
                "acks=0\nclient.id=mine\ngroup.id=mine",
                "schema.registry.url=https://{{ SR_ENDPOINT }}\nbasic.auth.user.info=${env:UNSET}",
                "key.serializer=a.B\nvalue.deserializer=a.B"
            })
    void skipsWhatADownloadedFileHasForOtherClients(String lines) throws IOException {
        assertThat(read("security.protocol=SSL", lines)).containsOnlyKeys("security.protocol");
        assertThat(problems).isEmpty();
    }
}
