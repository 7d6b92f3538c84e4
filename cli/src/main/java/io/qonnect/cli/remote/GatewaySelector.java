package io.qonnect.cli.remote;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.context.FederationContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a command goes through a gateway, and through which. The first of these that is given selects the federation: {@code --bootstrap-servers}, {@code --context}, {@code $QONNECT_BOOTSTRAP_SERVERS}, {@code $QONNECT_GATEWAY}, {@code $QONNECT_CONTEXT}, the current context.
 */
public final class GatewaySelector {
    public static final String GATEWAY = "QONNECT_GATEWAY";
    public static final String TOKEN = "QONNECT_TOKEN";
    static final String TOKEN_FILE = "QONNECT_TOKEN_FILE";
    static final String CA_FILE = "QONNECT_CA_FILE";

    private final Map<String, String> environment;

    /** The token of a pipeline, which goes only to the gateway that the environment names too. */
    private record EnvironmentToken(@Nullable String token) implements TokenSource {
        @Override
        public boolean renew() {
            return false;
        }

        @Override
        public String remedy() {
            return "Give a valid token in $" + TOKEN + " or $" + TOKEN_FILE + ".";
        }

        @Override
        public String toString() {
            return "$" + TOKEN;
        }
    }

    public GatewaySelector(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Returns the client of the selected gateway; empty = the command uses Kafka.
     *
     * @param context the value of {@code --context}
     * @param namesKafka whether {@code --bootstrap-servers} is given
     */
    public Optional<GatewayClient> select(@Nullable String context, boolean namesKafka) {
        if (namesKafka
                || (context == null && variable("QONNECT_BOOTSTRAP_SERVERS").isPresent())) {
            return Optional.empty();
        }
        if (context == null && variable(GATEWAY).isPresent()) {
            return variable(GATEWAY).map(this::ofEnvironment);
        }
        LoginStore store = new LoginStore(environment);
        String name = store.selected(context);
        Optional<SavedLogin> login = store.read(name);
        boolean isOfUp = FederationContext.exists(name, environment);
        if (login.isPresent() && isOfUp) {
            throw RequestFailed.notAccepted("The context \"" + name
                    + "\" is both a login and a federation that `up` started. End one of them with `logout --context "
                    + name + "` or `down --context " + name + "`.");
        }
        if (login.isEmpty()
                && !isOfUp
                && !store.hasInstallation(name)
                && store.current().equals(Optional.of(name))) {
            String program = SuggestedCommandFormatter.PROGRAM;
            throw RequestFailed.notAccepted("The current context \"" + name + "\" has ended. Log in with `" + program
                    + " login URL`, or choose another with `" + program + " context --use NAME`.");
        }
        return login.map(saved -> {
            GatewayHttpClient http = saved.httpClient(environment);
            return new GatewayClient(http, new SavedTokenSource(store, name, saved, http), name);
        });
    }

    private GatewayClient ofEnvironment(String address) {
        GatewayHttpClient http = new GatewayHttpClient(
                GatewayAddress.parse(address, "$" + GATEWAY), caCertificates().orElse(null), environment);
        if (variable(TOKEN).isPresent() && variable(TOKEN_FILE).isPresent()) {
            throw RequestFailed.usage("Both $" + TOKEN + " and $" + TOKEN_FILE + " are set. Set only one of them.");
        }
        Optional<String> token = variable(TOKEN)
                .map(text -> CredentialReader.token(text, "$" + TOKEN))
                .or(() -> variable(TOKEN_FILE).map(file -> CredentialReader.token(Path.of(file), "$" + TOKEN_FILE)));
        return new GatewayClient(http, new EnvironmentToken(token.orElse(null)), null);
    }

    /** Returns the certificates of the file that the environment names. */
    public Optional<String> caCertificates() {
        return variable(CA_FILE).map(file -> CredentialReader.certificates(Path.of(file), "$" + CA_FILE));
    }

    /** Returns a warning if a variable keeps commands from using the current context. */
    public Optional<String> warningOfVariables(String current) {
        return Stream.of("QONNECT_BOOTSTRAP_SERVERS", GATEWAY, "QONNECT_CONTEXT")
                .filter(name -> variable(name).isPresent())
                .findFirst()
                .filter(name -> !variable(name).equals(Optional.of(current)))
                .map(name -> "$" + name
                        + " is set, and counts before the current context. Unset it, or give commands --context "
                        + current + ".");
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }
}
