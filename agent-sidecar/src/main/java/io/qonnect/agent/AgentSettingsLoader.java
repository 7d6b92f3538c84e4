package io.qonnect.agent;

import io.qonnect.agent.join.InvitationRedeemer;
import io.qonnect.agent.join.JoinFailed;
import io.qonnect.agent.kubernetes.KubeMemberClusterApi;
import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.stores.MembershipStore;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.connections.EnvironmentReader;
import io.qonnect.connections.kafka.KafkaClientConfigReader;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.invite.InvitationRefused;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.invite.Membership;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the settings of an agent. Its cluster's name and its access to Kafka come from an invitation if there is one, else
 * from the environment, else from the invitation that the agent used earlier.
 */
final class AgentSettingsLoader {
    static final String INVITE = "QONNECT_INVITE";

    private static final Logger LOG = LoggerFactory.getLogger(AgentSettingsLoader.class);

    private AgentSettingsLoader() {}

    /** Returns the settings. With an invitation, this waits for the API server, the gateway and a lead. */
    static AgentSettings.ParseResult load(Map<String, String> environment) throws InterruptedException {
        List<String> problems = new ArrayList<>();
        EnvironmentReader reader = new EnvironmentReader(environment, problems);
        Optional<String> invite = reader.optional(INVITE);
        Optional<String> cluster = reader.optional(AgentSettings.CLUSTER);
        Path kubeconfig = AgentSettings.kubeconfig(reader);
        if (invite.isEmpty()) {
            return cluster.isPresent() || !problems.isEmpty()
                    ? AgentSettings.of(environment)
                    : ofEarlierInvitation(environment, kubeconfig);
        }
        try {
            InvitationToken token = InvitationToken.parse(invite.get());
            if (cluster.filter(name -> !name.equals(token.cluster())).isPresent()) {
                problems.add(INVITE + " is an invitation for " + token.cluster() + ", and " + AgentSettings.CLUSTER
                        + " names another cluster. Leave out one of the two.");
            }
            if (problems.isEmpty()) {
                InvitationRedeemer redeemer =
                        new InvitationRedeemer(store(kubeconfig), time -> Thread.sleep(time.toMillis()));
                return ofMembership(environment, redeemer.redeem(token));
            }
        } catch (InvitationRefused | JoinFailed refused) {
            problems.add(INVITE + " cannot be used. " + refused.getMessage());
        } catch (IOException unreadable) {
            problems.add("QONNECT_KUBECONFIG cannot be used: " + unreadable.getMessage());
        }
        return new AgentSettings.ParseResult(null, problems);
    }

    private static AgentSettings.ParseResult ofEarlierInvitation(
            Map<String, String> environment, @Nullable Path kubeconfig) {
        List<String> problems = new ArrayList<>();
        try {
            Optional<Membership> stored = store(kubeconfig).load();
            if (stored.isPresent()) {
                return ofMembership(environment, stored.get());
            }
        } catch (JoinFailed damaged) {
            return new AgentSettings.ParseResult(null, List.of(String.valueOf(damaged.getMessage())));
        } catch (ApiFailure failure) {
            problems.add("The settings of an earlier invitation cannot be looked up: " + failure.getMessage());
        } catch (IOException noCluster) {
            LOG.debug(
                    "there is no cluster that could have the settings of an invitation why={}", noCluster.getMessage());
        }
        problems.addAll(AgentSettings.of(environment).problems());
        return new AgentSettings.ParseResult(null, problems);
    }

    private static MembershipStore store(@Nullable Path kubeconfig) throws IOException {
        KubeHttpClient http = KubeClients.of(kubeconfig).calls();
        return new MembershipStore(http, new KubeMemberClusterApi(http));
    }

    private static AgentSettings.ParseResult ofMembership(Map<String, String> environment, Membership membership) {
        // an operator's shell has these variables, and the agent must not run as that operator
        if (environment.containsKey(KafkaConnectionSettings.SERVERS)
                || environment.containsKey(KafkaConnectionSettings.FILE)) {
            LOG.info(
                    "an invited agent ignores {} and {}",
                    KafkaConnectionSettings.SERVERS,
                    KafkaConnectionSettings.FILE);
        }
        Map<String, String> variables = new HashMap<>(environment);
        variables.values().removeIf(String::isBlank);
        variables.put(AgentSettings.CLUSTER, membership.cluster());
        variables.putIfAbsent("QONNECT_PROFILE", membership.profile());
        variables.putIfAbsent("QONNECT_SYSTEM_ID", membership.systemId());
        List<String> problems = new ArrayList<>();
        if (!membership.security().isEmpty()) {
            KafkaClientConfigReader.check(membership.security())
                    .forEach(problem -> problems.add("The Kafka settings of the invitation: " + problem));
        }
        return AgentSettings.of(
                variables, new KafkaConnectionSettings(membership.bootstrapServers(), membership.security()), problems);
    }
}
