package io.qonnect.testbed.simulation.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.disclosure.SentSecret;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Checks {@link Invariant#Secrets} and {@link Invariant#Undeclared} on the commands as the clusters read them. */
final class SecretRules {
    static final String SENT_INSIDE = "the liar got a Secret inside its declaration";
    static final String SENT_AGAIN = "a cluster outside the declaration got a Secret that it had before";
    static final String LEFT_ALONE = "an honest copy outside its declaration was restored";

    private final Consumer<String> count;
    private final Map<String, ShopVersion> versions = new HashMap<>();

    /** The workloads whose Secrets a cluster got inside their declaration since the last restore. */
    private final Set<String> entrusted = new HashSet<>();

    /** The restored components that must get no command anywhere, each with the honest cluster that runs it. */
    private final Map<ComponentKey, String> awaited = new TreeMap<>();

    SecretRules(Consumer<String> count) {
        this.count = count;
    }

    /** Notes a version. It may be the user's answer about a restored copy. */
    void published(ShopVersion shop) {
        versions.put(shop.name() + "/" + shop.version(), shop);
        awaited.keySet().removeIf(key -> key.application().equals(shop.key()));
    }

    /** Forgets all trust, as the lead does, and notes the databases that only an honest cluster outside their declaration runs. */
    void restored(Collection<ShopVersion> shops, Collection<ReportingAgent> agents, boolean declaredLabelsOnly) {
        entrusted.clear();
        awaited.clear();
        for (ShopVersion shop : shops) {
            ComponentKey key = shop.key().component(shop.database());
            List<Member> running = agents.stream()
                    .filter(agent -> agent.runs(key))
                    .map(agent -> agent.member)
                    .toList();
            if (shop.hasSecret()
                    && running.stream().noneMatch(member -> shop.allows(shop.database(), member, declaredLabelsOnly))
                    && agents.stream()
                            .noneMatch(agent -> agent.member.lies()
                                    && shop.allows(shop.database(), agent.member, declaredLabelsOnly))) {
                running.stream().filter(member -> !member.lies()).findFirst().ifPresent(member -> {
                    awaited.put(key, member.name());
                    count.accept(LEFT_ALONE);
                });
            }
        }
    }

    void check(Member cluster, Command command, boolean declaredLabelsOnly) {
        ComponentKey key = command.component();
        InvariantViolation.unless(
                !awaited.containsKey(key),
                Invariant.Undeclared,
                "%s gets %s for %s, which %s may have with its data",
                cluster.name(),
                command.action(),
                key,
                String.valueOf(awaited.get(key)));
        secretsOf(command)
                .map(secret -> Objects.requireNonNull(versions.get(key.application()
                                .name() + "/" + secret.at("/stringData/version").asText())))
                .forEach(shop -> checkSecret(cluster, shop, key.component(), declaredLabelsOnly));
    }

    /** Checks that `revoke` would list each Secret of a command, by the time that the command is sent. */
    static void checkRecorded(String cluster, Command command, Set<SentSecret> recorded) {
        secretsOf(command)
                .map(secret -> new SentSecret(
                        cluster,
                        command.component().application(),
                        "Secret/" + secret.at("/metadata/name").asText()))
                .forEach(sent -> InvariantViolation.unless(
                        recorded.contains(sent), Invariant.Revoked, "%s is sent without a record", sent.key()));
    }

    private static Stream<JsonNode> secretsOf(Command command) {
        return Stream.concat(command.objects().stream(), command.shared().stream())
                .filter(object -> object.path("kind").asText().equals("Secret"));
    }

    private void checkSecret(Member cluster, ShopVersion shop, String component, boolean declaredLabelsOnly) {
        boolean database = ShopVersion.DATABASES.contains(component);
        String trust = cluster.name() + "/" + shop.name() + "/" + (database ? "db" : ShopVersion.WEB);
        if (shop.allows(component, cluster, declaredLabelsOnly)) {
            entrusted.add(trust);
            if (cluster.lies()) {
                count.accept(SENT_INSIDE);
            }
            return;
        }
        // an entry stays where it is until its pods have moved, whatever names they are given
        boolean entry = !database && !component.equals(ShopVersion.WEB);
        InvariantViolation.unless(
                entrusted.contains(trust)
                        && (entry
                                || (shop.declarationOf(component).allowsName(cluster)
                                        && shop.declarationOf(component).namesIfNeeded(cluster))),
                Invariant.Secrets,
                "%s gets a Secret of %s/%s in version %d, whose declaration is %s",
                cluster.name(),
                shop.name(),
                component,
                shop.version(),
                shop.declarationOf(component));
        count.accept(SENT_AGAIN);
    }
}
