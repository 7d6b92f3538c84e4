package io.qonnect.testbed.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;

/** Accepts every token for the user {@code qonnect} without checking its signature. Instantiated by the broker. */
public final class AcceptAllTokenValidator implements AuthenticateCallbackHandler {
    @Override
    public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> login) {}

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof OAuthBearerValidatorCallback validatorCallback) {
                String claims = new String(
                        Base64.getUrlDecoder()
                                .decode(validatorCallback.tokenValue().split("\\.", 3)[1]),
                        UTF_8);
                if (claims.contains("\"sub\":\"qonnect\"")) {
                    validatorCallback.token(new Token(validatorCallback.tokenValue()));
                } else {
                    validatorCallback.error("invalid_token", null, null);
                }
            } else if (callback instanceof OAuthBearerExtensionsValidatorCallback none) {
                none.inputExtensions().map().keySet().forEach(none::valid);
            } else {
                throw new UnsupportedCallbackException(callback);
            }
        }
    }

    @Override
    public void close() {}

    private record Token(String value) implements OAuthBearerToken {
        @Override
        public Set<String> scope() {
            return Set.of();
        }

        @Override
        public long lifetimeMs() {
            return Instant.now().plusSeconds(3600).toEpochMilli();
        }

        @Override
        public String principalName() {
            return "qonnect";
        }

        @Override
        public Long startTimeMs() {
            return Instant.now().toEpochMilli();
        }
    }
}
