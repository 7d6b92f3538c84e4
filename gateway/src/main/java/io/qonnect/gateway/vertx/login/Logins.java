package io.qonnect.gateway.vertx.login;

import io.qonnect.gateway.vertx.Login;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses the login by the environment. */
public final class Logins {
    public static final String LOGIN = "QONNECT_GATEWAY_LOGIN";
    public static final String TOKEN_FILE = "QONNECT_GATEWAY_TOKEN_FILE";

    private Logins() {}

    /**
     * Creates the login that {@value #LOGIN} names. If this adds problems, the gateway must not listen.
     *
     * @param loopback whether the gateway listens on a loopback address only
     */
    public static Login of(Vertx vertx, Map<String, String> environment, boolean loopback, List<String> problems) {
        LoginSettings settings = new LoginSettings(environment, problems);
        String name = settings.optional(LOGIN).orElse("none");
        if (!loopback && (name.equals("none") || name.equals("token"))) {
            settings.refuse("QONNECT_GATEWAY_ADDRESS is no loopback address, and the login " + name
                    + " lets everybody view everything. Set " + LOGIN
                    + " to oidc or kubernetes, or listen on 127.0.0.1.");
        }
        Optional<? extends Login> login = switch (name) {
            case "none" -> Optional.of(LocalLogin.withoutToken());
            case "token" ->
                settings.secret(TOKEN_FILE).map(token -> LocalLogin.withToken(token, System.getProperty("user.name")));
            default -> {
                settings.refuse(LOGIN + " is '" + name + "'; it must be none, token, oidc or kubernetes.");
                yield Optional.empty();
            }
        };
        return login.isPresent() ? login.get() : LocalLogin.withoutToken();
    }
}
