package io.qonnect.gateway.vertx.login;

import io.qonnect.gateway.kubernetes.KubernetesUserResolver;
import io.qonnect.gateway.vertx.Login;
import io.vertx.core.Vertx;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates the login method that the environment variables select. */
public final class LoginFactory {
    public static final String LOGIN = "QONNECT_GATEWAY_LOGIN";
    public static final String URL = "QONNECT_GATEWAY_URL";
    public static final String TOKEN_FILE = "QONNECT_GATEWAY_TOKEN_FILE";

    private LoginFactory() {}

    /**
     * Creates the login that {@value #LOGIN} names. If this method adds any problem to the list, the gateway must not
     * open its port.
     *
     * @param loopback whether the gateway listens on a loopback address only
     */
    public static Login of(Vertx vertx, Map<String, String> environment, boolean loopback, List<String> problems) {
        return of(vertx, new LoginSettings(environment, problems), loopback, InstantSource.system());
    }

    static Login of(Vertx vertx, LoginSettings settings, boolean loopback, InstantSource clock) {
        String name = settings.optional(LOGIN).orElse("none");
        if (!loopback && (name.equals("none") || name.equals("token"))) {
            settings.addProblem("QONNECT_GATEWAY_ADDRESS is no loopback address, and the login " + name
                    + " lets everybody view everything. Set " + LOGIN
                    + " to oidc or kubernetes, or listen on 127.0.0.1.");
        }
        Optional<? extends Login> login = switch (name) {
            case "none" -> Optional.of(LocalLogin.withoutToken());
            case "token" ->
                settings.secret(TOKEN_FILE).map(token -> LocalLogin.withToken(token, System.getProperty("user.name")));
            case "oidc" -> OidcSettings.read(settings, url(settings)).map(oidc -> new OidcLogin(vertx, oidc, clock));
            case "kubernetes" -> {
                boolean https = url(settings)
                        .filter(url -> url.getScheme().equals("https"))
                        .isPresent();
                yield HttpAccessReviewClient.connect(vertx, settings, clock)
                        .map(reviews -> new KubernetesLogin(vertx, new KubernetesUserResolver(reviews, clock), https));
            }
            default -> {
                settings.addProblem(LOGIN + " is '" + name + "'; it must be none, token, oidc or kubernetes.");
                yield Optional.empty();
            }
        };
        return login.isPresent() ? login.get() : LocalLogin.withoutToken();
    }

    private static Optional<URI> url(LoginSettings settings) {
        Optional<URI> url = settings.url(URL);
        if (url.isPresent() && !url.get().getPath().isEmpty()) {
            settings.addProblem(URL
                    + " has a path; the gateway needs a host name of its own, such as https://qonnect.example.org.");
        }
        return url;
    }
}
