package io.qonnect.client.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ComponentSecrets;
import io.qonnect.kb.disclosure.Coverage;
import io.qonnect.kb.disclosure.SentSecret;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Secrets that one cluster was ever sent, by name.
 *
 * @param since the time from which the list is complete; null = no lead has decided anything
 * @param fromStart whether that time is the first decision in this Kafka. If not, Secrets that left the cluster earlier are missing
 */
public record SentSecretList(
        String cluster, List<Entry> secrets, @Nullable Instant since, boolean fromStart) {
    /**
     * One Secret.
     *
     * @param object such as {@code Secret/db}, or a custom resource that has a Secret as a template
     * @param current whether the application's newest version still has the object
     */
    public record Entry(AppKey application, String object, boolean current) {}

    /** Lists the Secrets of the shown applications, from a view that has read the applications, all decisions and the sent Secrets. */
    public static SentSecretList of(FederationView view, String cluster, Predicate<AppKey> shown) {
        // the view's index does not search wishes for templates, which every command would pay for
        Stream<SentSecret> present = view.decisionState().decisions().entrySet().stream()
                .filter(entry -> entry.getValue().objects().stream()
                        .anyMatch(objects -> objects.cluster().equals(cluster)))
                .flatMap(entry -> Stream.ofNullable(view.wishes().get(entry.getKey()))
                        .flatMap(wish -> SentSecret.listedBy(entry.getValue(), SentSecret.carriersOf(wish)).stream()));
        List<Entry> secrets = Stream.concat(view.sentSecrets().sentTo(cluster), present)
                .filter(secret -> secret.cluster().equals(cluster) && shown.test(secret.application()))
                .distinct()
                .sorted(Comparator.comparing(SentSecret::application).thenComparing(SentSecret::object))
                .map(secret -> new Entry(secret.application(), secret.object(), isCurrent(view, secret)))
                .toList();
        Optional<Coverage> coverage = view.sentSecrets().coverage();
        return new SentSecretList(
                cluster,
                secrets,
                coverage.map(Coverage::since).orElse(null),
                coverage.map(Coverage::fromStart).orElse(true));
    }

    private static boolean isCurrent(FederationView view, SentSecret secret) {
        return Stream.ofNullable(view.wishes().get(secret.application()))
                .flatMap(wish -> wish.wanted().stream())
                .flatMap(spec -> spec.components().stream())
                .anyMatch(component -> ComponentSecrets.ids(component).contains(secret.object()));
    }

    /** Says for which time the list is complete. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public String completeness() {
        if (since == null) {
            return "No lead has decided anything in this Kafka.";
        }
        String time = since.truncatedTo(ChronoUnit.SECONDS).toString();
        return fromStart
                ? "The list is complete since " + time
                        + ", the first decision in this Kafka. It lacks what was sent before a restore."
                : "The list is complete only since " + time + ". A Secret that had left " + cluster
                        + " by then is missing.";
    }
}
