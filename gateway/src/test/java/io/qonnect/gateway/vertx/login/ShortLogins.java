package io.qonnect.gateway.vertx.login;

import io.qonnect.gateway.fixture.TestLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** An OpenID provider for tests in a browser. Its logins expire soon by the real clock, and cannot be renewed. */
public final class ShortLogins extends OidcFixture implements AutoCloseable {
    /**
     * Sets up the provider for a gateway.
     *
     * @param address where browsers reach the gateway
     */
    public ShortLogins(Path folder, String address) {
        this.folder = folder;
        configure();
        environment.put(LoginFactory.URL, address);
    }

    /** Returns the gateway's settings for this provider. */
    public Map<String, String> settings() {
        return Map.copyOf(environment);
    }

    /** Logs in at the page that the gateway has sent a browser to, and returns the path of the callback. */
    public String logIn(String page, Duration lifetime) {
        provider.changeClaims =
                claims -> claims.put("exp", Instant.now().plus(lifetime).getEpochSecond());
        provider.changeTokens = tokens -> {
            tokens.put("expires_in", lifetime.toSeconds());
            provider.refreshTokens.clear();
        };
        return provider.logIn(page);
    }

    /** Starts a gateway of an empty federation, whose clock only {@link #refuseRenewal} moves. */
    public void startGateway(int port) throws IOException {
        gateway(port, TestLimits.limits(1_000, 10, 10));
    }

    /** Logs in as a member of one group, and returns the path of the callback. */
    public String logInWithGroup(String page, String group) {
        provider.tokenEndpoint = null;
        provider.changeClaims = claims -> claims.put("groups", group);
        return provider.logIn(page);
    }

    /** Lets the sessions expire, and answers their renewal with an error. */
    public void refuseRenewal(int status, String error) {
        provider.tokenEndpoint = request -> FakeProvider.refuse(request, status, error, "");
        pass(FakeProvider.LIFETIME);
    }

    @Override
    public void close() {
        stop();
    }
}
