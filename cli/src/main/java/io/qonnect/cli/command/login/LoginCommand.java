package io.qonnect.cli.command.login;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.remote.CredentialReader;
import io.qonnect.cli.remote.GatewayAddress;
import io.qonnect.cli.remote.GatewayClient;
import io.qonnect.cli.remote.GatewayHttpClient;
import io.qonnect.cli.remote.GatewayReply;
import io.qonnect.cli.remote.GatewaySelector;
import io.qonnect.cli.remote.LoginStore;
import io.qonnect.cli.remote.SavedLogin;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.context.FederationContext;
import io.qonnect.kb.problem.SafeText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "login",
        header = "Log in to an installation",
        description = {
            "Logs in to a gateway. Commands then run there, with your own rights and name.",
            "The login is saved as a context that only you can read, and becomes the current one."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect login https://qonnect.example.org",
            "  qonnect login https://qonnect.example.org --device-code",
            "  qonnect login qonnect.example.org --token-command 'kubectl create token ada'"
        })
public final class LoginCommand extends BaseCommand {
    private static final String TOKEN_IN_LINK = "#token=";

    @Parameters(
            index = "0",
            paramLabel = "URL",
            description = "The gateway's address, or the link to the console that `up` prints.")
    String url = "";

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "Name of the new context (default: the gateway's host).")
    @Nullable
    String context;

    @Option(names = "--device-code", description = "OpenID Connect: confirm a code in a browser on any machine.")
    boolean deviceCode;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "OpenID Connect: the port at 127.0.0.1 to which the browser returns, such as one that SSH forwards (default: any).")
    @Nullable
    Integer port;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "File with a token of Kubernetes, of the gateway or of its OpenID provider; - for standard input.")
    @Nullable
    Path tokenFile;

    @Option(
            names = "--token-command",
            paramLabel = "COMMAND",
            description = "Shell command that prints such a token. It runs again whenever the token has expired.")
    @Nullable
    String tokenCommand;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "CA certificates for the gateway, in PEM (default: $QONNECT_CA_FILE, else Java's).")
    @Nullable
    Path caFile;

    /** The result of a way to log in; null = it gives no such value. */
    private record Tokens(@Nullable String token, @Nullable String refreshToken) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, String> environment = System.getenv();
        GatewayAddress address = GatewayAddress.parse(url, "The URL");
        String name = context == null ? address.contextName() : context;
        checkOptions(name, environment);
        GatewaySelector selector = new GatewaySelector(environment);
        String certificates = caFile == null
                ? selector.caCertificates().orElse(null)
                : CredentialReader.certificates(caFile, "--ca-file");
        GatewayHttpClient gateway = new GatewayHttpClient(address, certificates, environment);
        String method = session(gateway, null).required("login");
        Tokens tokens = logIn(gateway, method, environment);
        GatewayReply session = session(gateway, tokens.token());
        String user = SafeText.plain(
                session.field("user")
                        .orElseThrow(() -> RequestFailed.notAccepted(
                                "The gateway does not accept the token. " + GatewayClient.whyRefused(session))),
                300);
        LoginStore store = new LoginStore(environment);
        store.write(
                name, new SavedLogin(address, user, tokens.token(), tokens.refreshToken(), tokenCommand, certificates));
        store.use(name);
        console().data("Logged in to " + address + " as " + user + ". The current context is \"" + name + "\".");
        console().message(RightsFormatter.sentence(session));
        if (context == null) {
            selector.warningOfVariables(name).ifPresent(console()::message);
        }
        console().suggestNext("get apps");
        return ExitCode.OK;
    }

    private void checkOptions(String name, Map<String, String> environment) {
        if (Stream.of(deviceCode, port != null, tokenFile != null, tokenCommand != null, url.contains(TOKEN_IN_LINK))
                        .filter(given -> given)
                        .count()
                > 1) {
            throw RequestFailed.usage(
                    "Give only one of --device-code, --port, --token-file, --token-command and a link with a token.");
        }
        if (port != null && (port < 1024 || port > 65_535)) {
            throw RequestFailed.usage("--port is " + port + "; it must be from 1024 to 65535.");
        }
        if (!LoginStore.isName(name)) {
            throw RequestFailed.usage("The name of the context is " + SafeText.quoted(name)
                    + "; give --context up to 200 lower-case letters, digits, dots and hyphens.");
        }
        if (name.equals(FederationContext.DEFAULT_NAME)
                || FederationContext.exists(name, environment)
                || new LoginStore(environment).hasInstallation(name)) {
            throw RequestFailed.usage(
                    "The context \"" + name + "\" is for a federation that `up` starts. Name another with --context.");
        }
    }

    private static GatewayReply session(GatewayHttpClient gateway, @Nullable String token) {
        GatewayReply session = gateway.get("/api/v1/session", token);
        if (session.status() != 200) {
            throw RequestFailed.notAccepted(gateway.address() + " refuses the login. " + session.detail());
        }
        return session;
    }

    private Tokens logIn(GatewayHttpClient gateway, String method, Map<String, String> environment)
            throws IOException, InterruptedException {
        if (!method.equals("oidc") && (deviceCode || port != null)) {
            throw RequestFailed.usage("--device-code and --port are for OpenID Connect, and this gateway has the login "
                    + SafeText.quoted(method) + ".");
        }
        Optional<String> given = givenToken();
        if (given.isPresent()) {
            return new Tokens(given.get(), null);
        }
        return switch (method) {
            case "none" -> new Tokens(null, null);
            case "oidc" -> logInAtProvider(gateway, environment);
            default -> new Tokens(askForToken(method), null);
        };
    }

    private Optional<String> givenToken() throws IOException {
        if (tokenFile != null) {
            return Optional.of(
                    tokenFile.toString().equals("-")
                            ? CredentialReader.token(System.in, "Standard input")
                            : CredentialReader.token(tokenFile, "--token-file"));
        }
        int inLink = url.indexOf(TOKEN_IN_LINK);
        return inLink < 0
                ? Optional.ofNullable(tokenCommand).map(CredentialReader::tokenOfCommand)
                : Optional.of(CredentialReader.token(url.substring(inLink + TOKEN_IN_LINK.length()), "The link"));
    }

    @SuppressWarnings("SystemConsoleNull") // Java has no console unless standard input and output are a terminal
    private static String askForToken(String method) {
        boolean isKubernetes = method.equals("kubernetes");
        java.io.Console terminal = System.console();
        char[] typed = terminal == null
                ? null
                : terminal.readPassword(isKubernetes ? "Token of Kubernetes: " : "Token of the gateway: ");
        if (typed == null) {
            throw RequestFailed.usage(
                    isKubernetes
                            ? "This gateway takes tokens of Kubernetes. Add --token-command 'kubectl create token NAME', or --token-file FILE."
                            : "This gateway has a token of its own. Give the whole link that `up` prints, or add --token-file FILE.");
        }
        return CredentialReader.token(new String(typed), "What you typed");
    }

    private Tokens logInAtProvider(GatewayHttpClient gateway, Map<String, String> environment)
            throws InterruptedException {
        // without this request, a gateway of an earlier release would leave the user waiting for the browser
        if (gateway.post("/auth/cli/code", Map.of()).status() == 404) {
            throw GatewayClient.tooOld(gateway.address());
        }
        GatewayReply reply = deviceCode
                ? DeviceCodeLogin.logIn(gateway, console())
                : new BrowserLogin(gateway)
                        .logIn(port == null ? 0 : port, address -> showInBrowser(address, environment));
        return new Tokens(
                CredentialReader.token(reply.required("token"), "The gateway's reply"),
                reply.field("refreshToken").orElse(null));
    }

    private void showInBrowser(String address, Map<String, String> environment) {
        console().message("Log in with a browser on this machine; without one, use --device-code:");
        console().message("  " + address);
        BrowserOpener.program(environment, System.getProperty("os.name"))
                .ifPresent(program -> BrowserOpener.open(program, address, console()));
    }
}
