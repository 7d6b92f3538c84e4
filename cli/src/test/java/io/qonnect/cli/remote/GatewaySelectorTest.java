package io.qonnect.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.RequestFailed;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GatewaySelectorTest {
    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    Path state;

    @BeforeEach
    void logInTwice() throws IOException {
        environment.put("XDG_STATE_HOME", state.toString());
        for (String name : List.of("test", "prod")) {
            store().write(
                            name,
                            new SavedLogin(
                                    GatewayAddress.parse(name + ".example.org", "URL"),
                                    "ada",
                                    "token",
                                    null,
                                    null,
                                    null));
        }
        store().use("prod");
        up("default");
    }

    private void up(String name) throws IOException {
        Files.writeString(
                Files.createDirectories(state.resolve("qonnect/" + name)).resolve("context.json"), "{}");
    }

    private LoginStore store() {
        return new LoginStore(environment);
    }

    private String selected(@Nullable String context, boolean namesKafka) {
        return new GatewaySelector(environment)
                .select(context, namesKafka)
                .map(gateway -> gateway.address().url().getHost())
                .orElse("Kafka");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        |         | false | prod.example.org
        | test    | false | test.example.org
        | default | false | Kafka
        |         | true  | Kafka
        | test    | true  | Kafka
    QONNECT_CONTEXT=test | | false | test.example.org
    QONNECT_CONTEXT=default | | false | Kafka
    QONNECT_TOKEN=other | | false | prod.example.org
    QONNECT_GATEWAY_PORT=tcp://10.0.0.1:8480 | | false | prod.example.org
    QONNECT_GATEWAY=ci.example.org QONNECT_CONTEXT=test | | false | ci.example.org
    QONNECT_GATEWAY=ci.example.org | test | false | test.example.org
    QONNECT_GATEWAY=ci.example.org QONNECT_BOOTSTRAP_SERVERS=kafka:9092 | | false | Kafka
    QONNECT_BOOTSTRAP_SERVERS=kafka:9092 | | false | Kafka
    QONNECT_BOOTSTRAP_SERVERS=kafka:9092 | test | false | test.example.org
    """)
    void prefersFlagsThenVariablesThenTheCurrentContext(
            @Nullable String variables, @Nullable String context, boolean namesKafka, String expected) {
        for (String variable : variables == null ? new String[0] : variables.split(" ", 0)) {
            environment.put(variable.split("=", 2)[0], variable.split("=", 2)[1]);
        }
        assertThat(selected(context, namesKafka)).isEqualTo(expected);
    }

    @Test
    void reachesNoOtherFederationAfterALogout() {
        store().delete("prod");
        assertThatThrownBy(() -> selected(null, false)).hasMessageContaining("\"prod\" has ended");
        store().use("default");
        assertThat(selected(null, false)).isEqualTo("Kafka");
    }

    @Test
    void refusesANameThatIsBothALoginAndOfUp() throws IOException {
        up("test");
        assertThatThrownBy(() -> selected("test", false)).hasMessageContaining("both a login and");
    }

    @Test
    void keepsLoginsFromOtherUsers() throws IOException {
        Path file = state.resolve("qonnect/.logins/prod.json");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.getParent())))
                .isEqualTo("rwx------");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> selected(null, false)).hasMessageContaining("chmod 600");
    }

    @Test
    void quotesNothingOfADamagedLogin() throws IOException {
        Files.writeString(state.resolve("qonnect/.logins/prod.json"), "{\"token\": hunter2");
        assertThatThrownBy(() -> selected(null, false))
                .hasMessageContaining("is damaged")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://qonnect.example.org/#token=hunter2",
                "http://127.0.0.1.example.org",
                "https://ada:hunter2@example.org",
                "https://example.org/hunter2",
                "https://example.org?hunter2",
                "ftp://hunter2",
                "https://hunter2:99999",
                "hunter2 x"
            })
    void refusesAddressesThatAreWrongOrUnprotected(String address) {
        environment.put("QONNECT_GATEWAY", address);
        assertThatThrownBy(() -> selected(null, false))
                .isInstanceOf(RequestFailed.class)
                .hasMessageStartingWith("$QONNECT_GATEWAY ")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "HTTPS://Qonnect.Example.org/, qonnect.example.org",
        "http://127.0.0.1:8480/#token=x, 127.0.0.1-8480",
        "http://[::1]:8480, 1-8480"
    })
    void namesAContextAfterItsGateway(String address, String name) {
        assertThat(GatewayAddress.parse(address, "URL").contextName())
                .isEqualTo(name)
                .matches(LoginStore::isName);
    }

    @Test
    void refusesMalformedTokensWithoutQuotingThem() {
        environment.put("QONNECT_GATEWAY", "ci.example.org");
        for (String token : List.of("Bearer hunter2", "hunter2\r\nX-Other: 1", "hunter2ü", "hunter2".repeat(5_000))) {
            environment.put("QONNECT_TOKEN", token);
            assertThatThrownBy(() -> selected(null, false))
                    .hasMessageStartingWith("$QONNECT_TOKEN ")
                    .hasMessageNotContaining("hunter2");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "gw.example.org, '', true",
        "gw.example.org, 'other.org, .example.org', false",
        "gw.example.org, ample.org, true",
        "gw.example.org:8443, gw.example.org:8443, false",
        "gw.example.org, *, false",
        "localhost, '', false"
    })
    void followsTheVariablesForProxies(String gateway, String exempt, boolean proxied) {
        Proxy proxy = ProxySelection.of(
                GatewayAddress.parse(gateway, "URL"),
                Map.of("https_proxy", "http://proxy.example.org:3128/", "NO_PROXY", exempt));
        assertThat(proxy.address())
                .isEqualTo(proxied ? InetSocketAddress.createUnresolved("proxy.example.org", 3128) : null);
    }
}
