package io.qonnect.gateway.kubernetes;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.qonnect.gateway.access.NamespaceSet;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.kubernetes.AccessReviewClient.Permission;
import io.qonnect.gateway.kubernetes.AccessReviewClient.Subject;
import io.qonnect.kb.name.DnsLabel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a Kubernetes token to a user and that user's rights, with as few review requests as possible. An API server
 * cannot list the namespaces in which a user has a right. So this class first checks the right cluster-wide, and checks
 * each namespace only if the cluster-wide check is denied. Results are cached for a short time.
 */
public final class KubernetesUserResolver {
    /** The longest time for which a revoked token or right still works. */
    static final Duration KEPT = Duration.ofSeconds(30);
    /**
     * How long a denied SubjectAccessReview is cached, multiplied by the number of namespaces to check. This bounds the
     * load on the API server: with 1,000 namespaces a denial is cached for 200 s, so a user causes about five reviews a
     * second. The minimum is {@link #KEPT}.
     */
    static final Duration REFUSAL_PER_NAMESPACE = Duration.ofMillis(200);

    /**
     * Like {@link #REFUSAL_PER_NAMESPACE}, for the {@link Permission#alternative} of a right. The chart's roles do not depend
     * on it, so it is asked less often, and adds only a quarter to the reviews.
     */
    static final Duration ALTERNATIVE_REFUSAL_PER_NAMESPACE = Duration.ofMillis(800);

    private static final Pattern SERVICE_ACCOUNT = Pattern.compile("system:serviceaccount:([^:]+):.+");

    private record AccessQuery(Subject subject, Permission permission, String namespace) {}

    private record CachedReview<T>(CompletableFuture<T> value, Instant at) {
        /**
         * Whether the cached review can be reused: it is either still pending, or it has succeeded and not yet expired.
         */
        boolean isFresh(Instant now, Function<T, Duration> kept) {
            return !value.isDone()
                    || (!value.isCompletedExceptionally() && now.isBefore(at.plus(kept.apply(value.join()))));
        }
    }

    /**
     * The user of an accepted token.
     *
     * @param expires null = the token states no expiry
     */
    private record TokenOwner(Subject subject, @Nullable Instant expires) {}

    private final AccessReviewClient reviews;
    private final InstantSource clock;
    private final Cache<String, CachedReview<Optional<TokenOwner>>> tokens;
    private final Cache<AccessQuery, CachedReview<Boolean>> answers;

    public KubernetesUserResolver(AccessReviewClient reviews, InstantSource clock) {
        this.reviews = reviews;
        this.clock = clock;
        tokens = Caffeine.newBuilder()
                .expireAfterWrite(KEPT)
                .maximumWeight(4_000_000)
                .weigher((String token, CachedReview<Optional<TokenOwner>> answer) -> token.length() + 500)
                .build();
        answers = Caffeine.newBuilder()
                .expireAfterAccess(Duration.ofMinutes(10))
                .maximumSize(200_000)
                .build();
    }

    /** Returns the user of a token, with the rights in the given namespaces. Empty = the token is not valid. */
    public CompletableFuture<Optional<User>> of(String token, Set<String> namespaces) {
        return cachedReview(
                        tokens,
                        token,
                        any -> KEPT,
                        () -> reviews.subjectOf(token)
                                .thenApply(found -> found.map(subject -> new TokenOwner(subject, expiry(token)))))
                .thenApply(found -> found.filter(
                        holder -> holder.expires() == null || clock.instant().isBefore(holder.expires())))
                .thenCompose(found -> found.map(holder -> rights(holder.subject(), namespaces)
                                .thenApply(rights ->
                                        Optional.of(new User(holder.subject().name(), rights, holder.expires(), null))))
                        .orElse(CompletableFuture.completedFuture(Optional.empty())));
    }

    /** Reads the expiry of a token that the API server has accepted. */
    private static @Nullable Instant expiry(String token) {
        try {
            NumericDate expires = new JwtConsumerBuilder()
                    .setSkipSignatureVerification()
                    .setSkipAllValidators()
                    .build()
                    .processToClaims(token)
                    .getExpirationTime();
            return expires == null ? null : Instant.ofEpochSecond(expires.getValue());
        } catch (InvalidJwtException | MalformedClaimException noJwt) {
            return null;
        }
    }

    private CompletableFuture<Rights> rights(Subject subject, Set<String> wanted) {
        // Also check a service account's own namespace. That namespace may have no applications yet, and the account
        // must be able to publish the first application there.
        Set<String> namespaces = new HashSet<>(wanted);
        Matcher account = SERVICE_ACCOUNT.matcher(subject.name());
        if (account.matches()) {
            namespaces.add(account.group(1));
        }
        CompletableFuture<Boolean> operate = allowsEverywhere(subject, Permission.OPERATE);

        return allowedNamespaces(subject, Permission.VIEW, namespaces, namespaces.size())
                .thenCompose(view -> allowedNamespaces(
                                subject, Permission.CHANGE, view.all() ? namespaces : view.names(), namespaces.size())
                        .thenCombine(operate, (change, operates) -> new Rights(view, change, operates)));
    }

    private CompletableFuture<NamespaceSet> allowedNamespaces(
            Subject subject, Permission permission, Set<String> namespaces, int checked) {
        return allowsEverywhere(subject, permission).thenCompose(everywhere -> {
            if (everywhere) {
                return CompletableFuture.completedFuture(NamespaceSet.ALL);
            }
            Map<String, CompletableFuture<Boolean>> each = namespaces.stream()
                    .filter(DnsLabel::is)
                    .collect(Collectors.toMap(
                            namespace -> namespace,
                            namespace -> allows(new AccessQuery(subject, permission, namespace), checked)));
            return CompletableFuture.allOf(each.values().toArray(CompletableFuture<?>[]::new))
                    .thenApply(done -> NamespaceSet.of(each.entrySet().stream()
                            .filter(answer -> answer.getValue().join())
                            .map(Map.Entry::getKey)
                            .collect(Collectors.toSet())));
        });
    }

    private CompletableFuture<Boolean> allowsEverywhere(Subject subject, Permission permission) {
        return allows(new AccessQuery(subject, permission, ""), 1);
    }

    /**
     * Whether a user has a right, by its own rule or else by its alternative.
     *
     * @param checked the number of namespaces that are checked for the user
     */
    private CompletableFuture<Boolean> allows(AccessQuery query, int checked) {
        Optional<AccessQuery> alternative = query.permission()
                .alternative()
                .map(other -> new AccessQuery(query.subject(), other, query.namespace()));
        return review(query, REFUSAL_PER_NAMESPACE.multipliedBy(checked))
                .thenCompose(allowed -> allowed || alternative.isEmpty()
                        ? CompletableFuture.completedFuture(allowed)
                        : review(alternative.get(), ALTERNATIVE_REFUSAL_PER_NAMESPACE.multipliedBy(checked)));
    }

    private CompletableFuture<Boolean> review(AccessQuery query, Duration refusalKept) {
        return cachedReview(
                answers,
                query,
                allowed -> allowed ? KEPT : Collections.max(List.of(KEPT, refusalKept)),
                () -> reviews.allows(query.subject(), query.permission(), query.namespace()));
    }

    private <K, T> CompletableFuture<T> cachedReview(
            Cache<K, CachedReview<T>> known, K key, Function<T, Duration> kept, Supplier<CompletableFuture<T>> review) {
        Instant now = clock.instant();
        CachedReview<T> answer = known.getIfPresent(key);
        if (answer != null && answer.isFresh(now, kept)) {
            return answer.value();
        }
        return known.asMap()
                .compute(
                        key,
                        (_, old) -> old != null && old.isFresh(now, kept) ? old : new CachedReview<>(review.get(), now))
                .value();
    }
}
