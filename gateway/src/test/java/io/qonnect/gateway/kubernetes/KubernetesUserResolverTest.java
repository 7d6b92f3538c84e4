package io.qonnect.gateway.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.access.NamespaceSet;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KubernetesUserResolverTest implements AccessReviewClient {
    private static final Set<String> THOUSAND =
            IntStream.range(0, 1000).mapToObj(i -> "team-" + i).collect(Collectors.toSet());

    private final Set<String> granted = new HashSet<>();
    private final List<String> asked = new ArrayList<>();
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private CompletableFuture<Boolean> valid = CompletableFuture.completedFuture(true);
    private final KubernetesUserResolver users = new KubernetesUserResolver(this, () -> now);

    @Override
    public CompletableFuture<Optional<Subject>> subjectOf(String token) {
        asked.add("token");
        return valid.thenApply(
                is -> Optional.of(new Subject(token, "", List.of(), Map.of())).filter(any -> is));
    }

    @Override
    public CompletableFuture<Boolean> allows(Subject subject, Permission permission, String namespace) {
        String question = (subject.name() + " " + permission + " " + namespace).strip();
        asked.add(question);
        return CompletableFuture.completedFuture(granted.contains(question));
    }

    private Rights rights(String token, Set<String> namespaces) {
        return users.of(token, namespaces).join().orElseThrow().rights();
    }

    @Test
    void asksFourQuestionsAboutAnAdministrator() {
        granted.addAll(Set.of("admin VIEW", "admin CHANGE", "admin OPERATE"));

        assertThat(rights("admin", THOUSAND)).isEqualTo(Rights.ALL);
        assertThat(asked).hasSize(4);
        assertThat(rights("other", Set.of("team-1"))).isEqualTo(Rights.NONE);
    }

    @Test
    void asksAboutChangesOnlyWhereTheUserMayView() {
        granted.addAll(Set.of("dev VIEW team-1", "dev VIEW team-2", "dev CHANGE team-2", "dev CHANGE team-3"));

        assertThat(rights("dev", THOUSAND))
                .isEqualTo(new Rights(
                        NamespaceSet.of(Set.of("team-1", "team-2")), NamespaceSet.of(Set.of("team-2")), false));
        assertThat(asked).hasSize(7 + (2 * 1000 - 2) + 3);
    }

    @Test
    void dropsARightSoonButRepeatsManyRefusalsRarely() {
        granted.add("dev VIEW team-1");
        rights("dev", THOUSAND);
        granted.clear();
        granted.add("dev VIEW team-2");
        asked.clear();
        assertThat(rights("dev", THOUSAND).view().names()).containsExactly("team-1");
        assertThat(asked).isEmpty();

        now = now.plus(KubernetesUserResolver.KEPT);
        assertThat(rights("dev", THOUSAND)).isEqualTo(Rights.NONE);
        assertThat(asked).hasSize(7 + 2);

        now = now.plus(KubernetesUserResolver.REFUSAL_PER_NAMESPACE.multipliedBy(1000));
        assertThat(rights("dev", THOUSAND).view().names()).containsExactly("team-2");
    }

    @Test
    void asksNothingAboutNamesThatNoNamespaceHas() {
        rights("dev", Set.of("", "*", "Not/one"));
        assertThat(asked).hasSize(7);
    }

    @Test
    void sharesAReviewThatIsOnItsWayAndForgetsOneThatFailed() {
        valid = new CompletableFuture<>();
        List<CompletableFuture<Optional<User>>> requests =
                List.of(users.of("dev", Set.of()), users.of("dev", Set.of()));
        valid.completeExceptionally(new IOException("no answer"));
        assertThat(requests).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(asked).containsExactly("token");

        valid = CompletableFuture.completedFuture(true);
        assertThat(users.of("dev", Set.of()).join()).isPresent();
    }

    @Test
    void dropsARevokedToken() {
        rights("dev", Set.of());
        valid = CompletableFuture.completedFuture(false);
        now = now.plus(KubernetesUserResolver.KEPT);

        assertThat(users.of("dev", Set.of()).join()).isEmpty();
    }

    @Test
    void endsWithTheExpiryOfAJwt() {
        Instant expiry = now.plusSeconds(10);
        String token = Stream.of("{\"alg\":\"RS256\"}", "{\"exp\":" + expiry.getEpochSecond() + "}", "signature")
                .map(part ->
                        Base64.getUrlEncoder().withoutPadding().encodeToString(part.getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining("."));
        assertThat(users.of(token, Set.of()).join().orElseThrow().expires()).isEqualTo(expiry);

        now = expiry;
        assertThat(users.of(token, Set.of()).join()).isEmpty();
    }

    @Test
    void findsTheRightsOfAServiceAccountInItsEmptyNamespace() {
        String account = "system:serviceaccount:shop:pipeline";
        granted.addAll(Set.of(account + " VIEW shop", account + " CHANGE shop"));

        assertThat(rights(account, Set.of()).mayChange("shop")).isTrue();
    }

    @Test
    void rulesOnApplicationsAndClustersGiveTheSameRights() {
        granted.addAll(Set.of(
                "dev LIST_APPLICATIONS team-1",
                "dev VIEW team-2",
                "dev UPDATE_APPLICATIONS team-2",
                "dev UPDATE_CLUSTERS"));

        assertThat(rights("dev", THOUSAND))
                .isEqualTo(new Rights(
                        NamespaceSet.of(Set.of("team-1", "team-2")), NamespaceSet.of(Set.of("team-2")), true));

        granted.clear();
        now = now.plus(KubernetesUserResolver.KEPT);
        assertThat(rights("dev", THOUSAND)).isEqualTo(Rights.NONE);
    }

    @Test
    void repeatsRefusalsOfTheAlternativeRuleAQuarterAsOften() {
        rights("dev", THOUSAND);
        asked.clear();
        for (int round = 0; round < 4; round++) {
            now = now.plus(KubernetesUserResolver.REFUSAL_PER_NAMESPACE.multipliedBy(1000));
            rights("dev", THOUSAND);
        }

        assertThat(asked)
                .filteredOn(question -> question.startsWith("dev VIEW team-"))
                .hasSize(4000);
        assertThat(asked)
                .filteredOn(question -> question.startsWith("dev LIST_APPLICATIONS team-"))
                .hasSize(1000);
    }
}
