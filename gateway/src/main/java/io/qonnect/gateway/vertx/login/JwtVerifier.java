package io.qonnect.gateway.vertx.login;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.UnresolvableKeyException;

/**
 * Checks the signature, issuer, audience and validity period of an OpenID provider's tokens. The verifier of Vert.x is
 * not used, because it accepts tokens without audience or expiry, and keeps keys that the provider has withdrawn.
 */
final class JwtVerifier {
    /** How long the provider's signing keys are cached before they are fetched again, which drops withdrawn keys. */
    static final Duration KEY_AGE = Duration.ofMinutes(5);
    /** The time by which the provider's clock may be ahead. */
    static final int SKEW_SECONDS = 60;

    private static final String[] ALGORITHMS = {
        "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA"
    };

    private final String issuer;
    private final CachedResponse<JsonWebKeySet> keys;
    private final InstantSource clock;

    JwtVerifier(String issuer, CachedResponse<JsonWebKeySet> keys, InstantSource clock) {
        this.issuer = issuer;
        this.keys = keys;
        this.clock = clock;
    }

    /** Returns the claims of a token. Fails with {@link LoginRefused} unless the token is valid. */
    Future<JsonNode> claims(String token, String audience) {
        return keys.get(KEY_AGE)
                .map(known -> verify(token, audience, known))
                .recover(failed -> failed.getCause() instanceof UnresolvableKeyException
                        ? keys.fresh().map(rotated -> verify(token, audience, rotated))
                        : Future.failedFuture(failed));
    }

    private JsonNode verify(String token, String audience, JsonWebKeySet known) {
        Instant now = clock.instant();
        JwksVerificationKeyResolver resolver = new JwksVerificationKeyResolver(known.getJsonWebKeys());
        resolver.setDisambiguateWithVerifySignature(true);
        try {
            JsonNode claims = Json.mapper()
                    .readTree(new JwtConsumerBuilder()
                            .setVerificationKeyResolver(resolver)
                            .setJwsAlgorithmConstraints(ConstraintType.PERMIT, ALGORITHMS)
                            .setExpectedIssuer(issuer)
                            .setExpectedAudience(true, audience)
                            .setRequireSubject()
                            .setRequireExpirationTime()
                            .setEvaluationTime(NumericDate.fromMilliseconds(now.toEpochMilli()))
                            .setAllowedClockSkewInSeconds(SKEW_SECONDS)
                            .build()
                            .processToClaims(token)
                            .getRawJson());
            // The expiry is checked without any allowance for clock skew, so that a user never gets a session that has
            // already expired.
            if (claims.path("exp").asLong() <= now.getEpochSecond()) {
                throw new LoginRefused("The token has expired.", null);
            }
            return claims;
        } catch (InvalidJwtException | JsonProcessingException invalid) {
            // the exception is not passed on, because its message quotes the token
            throw new LoginRefused(
                    "The token must be a JWT that " + issuer + " has signed for " + audience
                            + ", and that is valid now.",
                    invalid.getCause() instanceof UnresolvableKeyException
                            ? new UnresolvableKeyException("unknown key")
                            : null);
        }
    }
}
