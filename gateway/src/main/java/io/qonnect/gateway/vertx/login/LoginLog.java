package io.qonnect.gateway.vertx.login;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.qonnect.kb.problem.SafeText;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the problems of logins, each text at most once a minute. A client with a bad token repeats its request, and
 * must neither flood the log nor hide the problems of others.
 */
final class LoginLog {
    private static final Logger LOG = LoggerFactory.getLogger(LoginLog.class);

    private final Cache<String, Boolean> recent = Caffeine.newBuilder()
            .expireAfterWrite(Duration.ofMinutes(1))
            .maximumSize(1_000)
            .build();

    void warn(String message) {
        String line = SafeText.plain(message, 2_000);
        if (recent.asMap().putIfAbsent(line, true) == null) {
            LOG.warn("{}", line);
        }
    }
}
