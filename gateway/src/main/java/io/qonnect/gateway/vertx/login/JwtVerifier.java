package io.qonnect.gateway.vertx.login;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.ErrorCodes;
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

    private static final String EXPIRED = "The token has expired.";
    private static final String[] ALGORITHMS = {
        "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA"
    };

    private final List<String> issuers;
    private final CachedResponse<JsonWebKeySet> keys;
    private final InstantSource clock;

    JwtVerifier(List<String> issuers, CachedResponse<JsonWebKeySet> keys, InstantSource clock) {
        this.issuers = issuers;
        this.keys = keys;
        this.clock = clock;
    }

    /** Returns the claims of a token. Fails with {@link LoginRefused} unless the token is valid. */
    Future<JsonNode> claims(String token, List<String> audiences) {
        return keys.get(KEY_AGE)
                .map(known -> verify(token, audiences, known))
                .recover(failed -> failed.getCause() instanceof UnresolvableKeyException
                        ? keys.fresh().map(rotated -> verify(token, audiences, rotated))
                        : Future.failedFuture(failed));
    }

    private JsonNode verify(String token, List<String> audiences, JsonWebKeySet known) {
        Instant now = clock.instant();
        JwksVerificationKeyResolver resolver = new JwksVerificationKeyResolver(known.getJsonWebKeys());
        resolver.setDisambiguateWithVerifySignature(true);
        try {
            JsonNode claims = Json.mapper()
                    .readTree(new JwtConsumerBuilder()
                            .setVerificationKeyResolver(resolver)
                            .setJwsAlgorithmConstraints(ConstraintType.PERMIT, ALGORITHMS)
                            .setExpectedIssuers(true, issuers.toArray(String[]::new))
                            .setExpectedAudience(true, audiences.toArray(String[]::new))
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
                throw new LoginRefused(EXPIRED, null);
            }
            return claims;
        } catch (InvalidJwtException invalid) {
            // the exception is not passed on, because its message quotes the token
            throw new LoginRefused(
                    reason(invalid, audiences),
                    invalid.getCause() instanceof UnresolvableKeyException
                            ? new UnresolvableKeyException("unknown key")
                            : null);
        } catch (JsonProcessingException malformed) {
            throw new LoginRefused("The claims of the token are malformed.", null);
        }
    }

    /** Says why a token is refused. Claims are checked after the signature, so only values of the provider are quoted. */
    private String reason(InvalidJwtException invalid, List<String> audiences) {
        List<String> reasons = invalid.getErrorDetails().stream()
                .flatMap(error -> Stream.ofNullable(
                        switch (error.getErrorCode()) {
                            case ErrorCodes.EXPIRED -> EXPIRED;
                            case ErrorCodes.NOT_YET_VALID ->
                                "The token is not valid yet; compare the clocks of gateway and provider.";
                            case ErrorCodes.ISSUER_INVALID ->
                                mismatch(invalid, "iss", issuers, OidcSettings.EXTRA_ISSUERS);
                            case ErrorCodes.AUDIENCE_INVALID ->
                                mismatch(invalid, "aud", audiences, OidcSettings.EXTRA_AUDIENCES);
                            case ErrorCodes.ISSUER_MISSING -> "The token lacks the claim iss.";
                            case ErrorCodes.AUDIENCE_MISSING -> "The token lacks the claim aud.";
                            case ErrorCodes.SUBJECT_MISSING -> "The token lacks the claim sub.";
                            case ErrorCodes.EXPIRATION_MISSING -> "The token lacks the claim exp.";
                            case ErrorCodes.MALFORMED_CLAIM -> "A claim of the token has the wrong type.";
                            case ErrorCodes.MISCELLANEOUS ->
                                invalid.getCause() == null ? "The token expires before it becomes valid." : null;
                            default -> null;
                        }))
                .toList();
        return reasons.isEmpty()
                ? "The token is no JWT with a signature by a key of " + issuers.get(0)
                        + ". It may be opaque, or meant for another API."
                : String.join(" ", reasons);
    }

    private static String mismatch(InvalidJwtException invalid, String claim, List<String> expected, String setting) {
        return "The token's claim " + claim + " is "
                + SafeText.plain(
                        String.valueOf(invalid.getJwtContext().getJwtClaims().getClaimValue(claim)), 200)
                + ", but must be " + String.join(" or ", expected) + "; " + setting + " allows others.";
    }
}
