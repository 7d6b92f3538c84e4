package io.qonnect.gateway.vertx;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.github.bucket4j.Bucket;
import io.qonnect.gateway.api.ApiError;
import java.time.Duration;

/** Limits the requests of each client. Thread safe. */
final class RateLimiter {
    private static final int MAX_CLIENTS = 10_000;

    private final int perSecond;
    private final Cache<String, Bucket> buckets = Caffeine.newBuilder()
            .maximumSize(MAX_CLIENTS)
            .expireAfterAccess(Duration.ofMinutes(1))
            .build();

    RateLimiter(int perSecond) {
        this.perSecond = perSecond;
    }

    /** Counts a request, and throws if its client has made too many. */
    void acquire(String client) {
        if (!bucket(client).tryConsume(1)) {
            throw new ApiError(
                    429, "You have made more than " + perSecond + " requests per second. Try again in a moment.");
        }
    }

    /** Takes back a request that was counted. */
    void release(String client) {
        bucket(client).addTokens(1);
    }

    private Bucket bucket(String client) {
        return buckets.get(
                client,
                absent -> Bucket.builder()
                        .addLimit(
                                limit -> limit.capacity(2L * perSecond).refillGreedy(perSecond, Duration.ofSeconds(1)))
                        .build());
    }
}
