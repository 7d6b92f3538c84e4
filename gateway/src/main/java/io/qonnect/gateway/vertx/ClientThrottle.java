package io.qonnect.gateway.vertx;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.qonnect.gateway.access.User;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Applies the rate limit to the clients of the API. A client is one user at one address.
 *
 * <p>A credential that another service must review is counted before the review. If it was valid lately, it counts for
 * its user. Otherwise it counts for its address, which gets the request back if the credential is valid. So made-up
 * tokens cannot flood that service, and do not slow down known users behind the same proxy.
 */
final class ClientThrottle {
    private final RateLimiter rates;
    private final TrustedProxies proxies;
    private final Cache<String, String> usersByCredential = Caffeine.newBuilder()
            .maximumSize(10_000)
            .expireAfterAccess(Duration.ofHours(1))
            .build();

    ClientThrottle(GatewayLimits limits) {
        rates = new RateLimiter(limits.requestsPerSecond());
        proxies = limits.proxies();
    }

    /** Counts a request whose user is not known, and throws if its address has made too many. */
    void countAnonymous(RoutingContext request) {
        rates.acquire(address(request));
    }

    /**
     * Counts a request, and identifies its user. Throws or fails with status 429 if the client has made too many.
     *
     * @param credential as {@link Login#credentialToReview} returns it
     */
    Future<Optional<User>> identify(
            RoutingContext request, Optional<String> credential, Supplier<Future<Optional<User>>> login) {
        if (credential.isEmpty()) {
            return login.get().map(found -> {
                rates.acquire(found.map(user -> key(request, user.name())).orElseGet(() -> address(request)));
                return found;
            });
        }
        String known = usersByCredential.getIfPresent(credential.get());
        rates.acquire(known == null ? address(request) : key(request, known));
        return login.get().map(found -> {
            if (found.isEmpty()) {
                usersByCredential.invalidate(credential.get());
            } else if (known == null) {
                usersByCredential.put(credential.get(), found.get().name());
                rates.acquire(key(request, found.get().name()));
                rates.release(address(request));
            }
            return found;
        });
    }

    /** Returns the key under which the requests and streams of a user are counted. */
    String key(RoutingContext request, String user) {
        return address(request) + " " + user;
    }

    private String address(RoutingContext request) {
        return proxies.client(
                String.valueOf(request.request().remoteAddress().hostAddress()),
                request.request().headers().getAll("X-Forwarded-For"));
    }
}
