package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.install.AgentInstaller;
import io.qonnect.client.install.Installation;
import io.qonnect.connections.kafka.KafkaClientConfigReader;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.KeyStoreInliner;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.name.HostAndPort;
import io.qonnect.kb.problem.SafeText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code join --invite}. */
final class InviteOptions {
    static final String AGENT_CONFIG = "--agent-config";
    static final String ADMIN_CONFIG = "--admin-config";

    private static final String URL_VARIABLE = "QONNECT_GATEWAY_URL";
    private static final int MAX_CA_FILE_BYTES = 64 * 1024;

    @Option(
            names = "--invite",
            description = "Print one line that installs the agent, with a token that works once and for an hour.")
    boolean invite;

    @Option(
            names = "--gateway-url",
            paramLabel = "URL",
            description = "Where the invited agent reaches QONNECT's gateway (default: $" + URL_VARIABLE
                    + ", else the context's).")
    @Nullable
    String gatewayUrl;

    @Option(
            names = "--gateway-ca",
            paramLabel = "FILE",
            description = "The certificate of the private authority that signed the gateway's, in PEM.")
    @Nullable
    String gatewayCa;

    @Option(
            names = ADMIN_CONFIG,
            paramLabel = "FILE",
            description =
                    "Kafka client settings of an administrator, with which the agent's SCRAM user and permissions are created."
                            + " Strimzi removes such a user: use --agent-config there.")
    @Nullable
    String adminConfig;

    @Option(
            names = AGENT_CONFIG,
            paramLabel = "FILE",
            description = "Kafka client settings of an agent's user that exists, as with Strimzi or a hosted Kafka.")
    @Nullable
    String agentConfig;

    @Option(
            names = "--agent-bootstrap-servers",
            paramLabel = "HOST:PORT",
            description = "Where the agent reaches Kafka. Default: where this command does.")
    @Nullable
    String agentServers;

    @Option(
            names = "--valid-for",
            paramLabel = "TIME",
            description = "How long the token works; default and at most 1h.")
    @Nullable
    String validFor;

    @Option(
            names = "--renew",
            description = "Give a member new settings. A Kafka user that this command manages gets a new password.")
    boolean renew;

    @Option(
            names = "--chart",
            paramLabel = "CHART",
            description = "The agent's chart in the printed line. Default: the one beside this program.")
    @Nullable
    String chart;

    /** Fails if the options contradict each other. */
    void check(boolean installsAgent) {
        if (invite && installsAgent) {
            throw RequestFailed.usage(
                    "--kube-context installs the agent, and --invite leaves that to somebody else. Give one of the two.");
        }
        boolean setsUpAgent =
                renew || Stream.of(adminConfig, agentConfig, agentServers).anyMatch(Objects::nonNull);
        if (!invite
                && ((setsUpAgent && !installsAgent)
                        || Stream.of(gatewayUrl, gatewayCa, validFor, chart).anyMatch(Objects::nonNull))) {
            throw RequestFailed.usage("An option for an invitation is given. Add --invite, or leave that option out.");
        }
        if (adminConfig != null && agentConfig != null) {
            throw RequestFailed.usage(ADMIN_CONFIG + " creates the agent's Kafka user, and " + AGENT_CONFIG
                    + " names one that exists. Give one of the two.");
        }
        if (agentServers != null
                && !Arrays.stream(agentServers.toLowerCase(Locale.ROOT).split(",", -1))
                        .allMatch(HostAndPort::is)) {
            throw RequestFailed.usage("--agent-bootstrap-servers is " + SafeText.quoted(agentServers)
                    + "; it must be HOST:PORT, several separated by commas.");
        }
    }

    /** Returns how the agent gets to Kafka. Without an option, the administrator of an installation creates its user. */
    AgentInstaller.AgentAccess agentAccess(ConnectionOptions connection) {
        KafkaConnectionSettings kafka = connection.kafka();
        String servers = Objects.requireNonNullElseGet(agentServers, connection::serversForAgents);
        if (agentConfig != null) {
            return new AgentInstaller.AgentAccess(
                    servers, true, Optional.empty(), portableSettings(AGENT_CONFIG, agentConfig));
        }
        Optional<KafkaConnectionSettings> administrator = adminConfig == null
                ? connection.installation().flatMap(Installation::administrator)
                : Optional.of(new KafkaConnectionSettings(
                        kafka.bootstrapServers(), portableSettings(ADMIN_CONFIG, adminConfig)));
        return new AgentInstaller.AgentAccess(
                servers, administrator.isPresent() || !kafka.security().isEmpty(), administrator, Map.of());
    }

    Duration lifetime() {
        Duration lifetime =
                validFor == null ? InvitationToken.LIFETIME : ArgumentParser.parseDuration("--valid-for", validFor);
        if (lifetime.toSeconds() < 1 || lifetime.compareTo(InvitationToken.LIFETIME) > 0) {
            throw RequestFailed.usage(
                    "--valid-for must be from 1s to 1h. If the cluster is not ready by then, invite it later.");
        }
        return lifetime;
    }

    /** Returns a new token, whose end is not final. */
    InvitationToken token(String cluster, ConnectionOptions connection) {
        InvitationToken token =
                InvitationToken.generate(cluster, Instant.now().plus(lifetime()), gateway(connection), authorities());
        if (token.text().length() > InvitationToken.MAX_LENGTH) {
            throw RequestFailed.refused(
                    "--gateway-ca has too many certificates for a token. Name a file with only the authority that signed the gateway's certificate.");
        }
        return token;
    }

    private URI gateway(ConnectionOptions connection) {
        String text = Optional.ofNullable(gatewayUrl)
                .or(() -> Optional.ofNullable(System.getenv(URL_VARIABLE)).filter(Predicate.not(String::isBlank)))
                .or(() -> connection.isContext()
                        ? Optional.ofNullable(connection
                                .context()
                                .content()
                                .at("/gateway/address")
                                .textValue())
                        : Optional.empty())
                .orElseThrow(
                        () -> RequestFailed.usage(
                                "An invited agent fetches its settings from the gateway. Name the gateway's address with --gateway-url https://HOST."));
        // the address is not quoted, since a wrong one may have a password in it
        return InvitationToken.gateway(text)
                .orElseThrow(() -> RequestFailed.usage((gatewayUrl == null ? "$" + URL_VARIABLE : "--gateway-url")
                        + " must be " + InvitationToken.GATEWAY_RULE + "."));
    }

    private byte[] authorities() {
        if (gatewayCa == null) {
            return new byte[0];
        }
        ByteArrayOutputStream der = new ByteArrayOutputStream();
        try (InputStream file = Files.newInputStream(Path.of(gatewayCa))) {
            InputStream pem = new ByteArrayInputStream(file.readNBytes(MAX_CA_FILE_BYTES));
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                der.writeBytes(certificate.getEncoded());
            }
        } catch (IOException | InvalidPathException | CertificateException unusable) {
            throw noAuthority(gatewayCa);
        }
        if (der.size() == 0) {
            throw noAuthority(gatewayCa);
        }
        return der.toByteArray();
    }

    private static RequestFailed noAuthority(String file) {
        return RequestFailed.refused("--gateway-ca is \"" + SafeText.file(file)
                + "\"; it must be a file that can be read, with the certificate of one authority in PEM.");
    }

    /** Reads a file of Kafka client settings, and puts the key stores that it names into the settings. */
    static Map<String, String> portableSettings(String option, String file) {
        List<String> problems = new ArrayList<>();
        Map<String, String> settings = KafkaClientConfigReader.read(option, file, Duration.ZERO, problems);
        if (!problems.isEmpty()) {
            throw RequestFailed.refused(problems);
        }
        try {
            return KeyStoreInliner.inline(settings);
        } catch (IOException | GeneralSecurityException unusable) {
            throw RequestFailed.refused(file + ": a key store cannot be read: " + unusable.getMessage() + ".");
        }
    }
}
