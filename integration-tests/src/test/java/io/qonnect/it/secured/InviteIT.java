package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.kubernetes.stores.MembershipStore;
import io.qonnect.client.kafka.KafkaUserCreator;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.it.operations.Operator;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.invite.InvitationRefused;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.invite.Membership;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.ServerLocation;
import io.qonnect.testbed.sim.SimClusterProcess;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Invites simulated clusters, whose agents run without Helm, to a federation whose Kafka has TLS, SCRAM and permissions. */
@NeedsTools
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // the servers are started once for all tests
class InviteIT {
    private static final ApiResource SECRETS = new ApiResource("v1", "secrets");
    private static final String SPARE = "spare";
    private static final AtomicInteger AGENTS = new AtomicInteger();

    private static InvitingFederation federation;
    private static SimClusterProcess members;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void start(@TempDir Path folder) throws Exception {
        List<String> names = List.of("edge-7", InvitingFederation.READY_MADE, SPARE);
        members = SimClusterProcess.start(names, folder.resolve("members"), PodBehaviour.DEFAULT, false);
        names.forEach(name -> members.cluster(name)
                .setNode(new TestbedClusterSpec(name, Tier.edge, TestbedClusterSpec.Profile.energy).node()));
        federation = new InvitingFederation(folder, ServerLocation.LOOPBACK);
    }

    @AfterAll
    static void stop() {
        members.close();
        federation.close();
    }

    private static String token(Operator.Result invited) {
        assertThat(invited.code()).as(invited.err()).isZero();
        assertThat(invited.out()).hasLineCount(1).startsWith("echo ");
        return invited.out().split(" ", -1)[1];
    }

    private static ChildProcess agent(String member, String token) {
        return federation.launch(
                "agent-" + AGENTS.incrementAndGet(),
                Distribution.find().agent(),
                Map.of(
                        "QONNECT_INVITE",
                        token,
                        "QONNECT_KUBECONFIG",
                        members.cluster(member).agentKubeconfig().toString()),
                ServerLocation.LOOPBACK);
    }

    private static void assertRefused(String token, String why) {
        ChildProcess agent = agent(SPARE, token);
        assertThat(agent.waitExit(InvitingFederation.PATIENCE)).isTrue();
        assertThat(agent.exitCode()).isEqualTo(2);
        assertThat(Folders.read(agent.log())).contains(why).doesNotContain(token.substring(token.length() - 20));
    }

    private static Membership stored(String member) throws UnreadableRecordException {
        JsonNode secret = members.cluster(member)
                .view()
                .get(SECRETS, "qonnect-system", MembershipStore.NAME)
                .orElseThrow();
        return Json.read(
                Base64.getDecoder()
                        .decode(secret.path("data").path("membership.json").asText()),
                Membership.class);
    }

    private static String password(String member) throws UnreadableRecordException {
        return Objects.requireNonNull(stored(member).security().get("sasl.jaas.config"))
                .replaceFirst(".*password=\"(.*)\";", "$1");
    }

    @Test
    void createsTheUserJoinsOnceRestartsWithoutATokenAndRenews() throws Exception {
        String token = token(federation.invite("edge-7", "--admin-config", federation.adminConfig()));
        ChildProcess first = agent("edge-7", token);
        federation.awaitMember("edge-7");
        String password = password("edge-7");
        assertThat(stored("edge-7").systemId()).isEqualTo("invited");
        assertThat(stored("edge-7").security()).containsEntry("sasl.mechanism", "SCRAM-SHA-512");
        assertRefused(token, "used already");

        first.close();
        ChildProcess restarted = agent("edge-7", "");
        federation.awaitReady(restarted);
        assertThat(federation
                        .invite("edge-7", "--admin-config", federation.adminConfig())
                        .err())
                .contains("has an agent already");

        federation.run("cordon", "edge-7");
        String renewal = token(federation.invite("edge-7", "--admin-config", federation.adminConfig(), "--renew"));
        restarted.close();
        try (ChildProcess renewed = agent("edge-7", renewal)) {
            federation.awaitReady(renewed);
        }
        assertThat(federation.run("get", "clusters", "edge-7").out()).contains("Cordoned");
        assertThat(password("edge-7")).hasSize(64).isNotEqualTo(password);
        assertThat(federation.records(Topics.INVITATIONS) + federation.logs())
                .contains("sealedSecurity")
                .doesNotContain(password, password("edge-7"), token.substring(token.length() - 20));
    }

    @Test
    void takesAUserThatExists() {
        String member = InvitingFederation.READY_MADE;
        String token = token(federation.invite(
                member, "--agent-config", federation.users.clientFile(member).toString()));
        try (ChildProcess agent = agent(member, token)) {
            federation.awaitReady(agent);
            federation.awaitMember(member);
        }
    }

    @Test
    void refusesExpiredReplacedAndRemovedInvitations() throws InvitationRefused {
        String expired =
                token(federation.invite("late", "--admin-config", federation.adminConfig(), "--valid-for", "1s"));
        Instant end = InvitationToken.parse(expired).expires().plusSeconds(1);
        Awaitility.await().until(() -> Instant.now().isAfter(end));
        assertRefused(expired, "has expired");

        String replaced = token(federation.invite("late", "--admin-config", federation.adminConfig()));
        String newest = token(federation.invite("late", "--admin-config", federation.adminConfig()));
        assertRefused(replaced, "does not know the invitation");

        assertThat(federation.run("remove", "late").code()).isZero();
        assertRefused(newest, "removed or revoked");
    }

    @Test
    void givesNoAgentTheRightsOfAnotherUser() throws Exception {
        assertNoInvitation(federation.invite("edge-1"), "--admin-config FILE");
        assertNoInvitation(
                federation.invite("edge-1", "--agent-config", federation.adminConfig()), "can administer Kafka");
        assertNoInvitation(
                federation.invite(
                        "edge-1",
                        "--agent-config",
                        federation.users.clientFile("gateway").toString()),
                "topics of the whole federation");
        assertNoInvitation(
                federation.invite(
                        "edge-1",
                        "--agent-config",
                        federation.users.clientFileWithWrongPassword("lead").toString()),
                "does not let the agent's user in");
        assertNoInvitation(
                federation.invite(
                        "edge-1",
                        "--admin-config",
                        federation.users.clientFile("lead").toString()),
                "needs Alter and Describe");
        assertNoInvitation(
                federation.invite("operator", "--admin-config", federation.adminConfig()),
                "Kafka has a user operator already");
        assertThat(federation.records(Topics.CLUSTERS)).doesNotContain("edge-1", "operator");

        // Kafka lists neither a SCRAM password nor a permission for this super user
        assertNoInvitation(
                federation.invite(KafkaUsers.ADMIN, "--admin-config", federation.adminConfig()),
                "can administer Kafka");
        try (var admin = federation.broker.admin()) {
            Awaitility.await()
                    .until(() ->
                            !admin.describeUserScramCredentials().users().get().contains(KafkaUsers.ADMIN));
        }
    }

    @Test
    void leavesAUserItsPermissionsWhenItsNewPasswordIsTakenBack() throws Exception {
        List<AclBinding> rights =
                KafkaUserCreator.bindings(KafkaAcls.of(KafkaAcls.Role.agent, "edge-2"), "User:edge-2");
        try (var admin = federation.broker.admin()) {
            admin.createAcls(rights).all().get();
            Callable<Boolean> hasRights = () ->
                    admin.describeAcls(AclBindingFilter.ANY).values().get().containsAll(rights);
            Awaitility.await().until(hasRights);
            KafkaUserCreator creator = KafkaUserCreator.ofAgent(federation.broker.access(), "edge-2");
            KafkaUserCreator.Existing before = creator.requireOwnName(false);
            creator.create();
            Awaitility.await()
                    .until(() ->
                            admin.describeUserScramCredentials().users().get().contains("edge-2"));
            creator.undo(before);
            // a broker applies changes in order, so it has seen all of the undoing once it knows a later permission
            List<AclBinding> later = KafkaUserCreator.bindings(KafkaAcls.of(KafkaAcls.Role.feed, ""), "User:later");
            admin.createAcls(later).all().get();
            Awaitility.await()
                    .until(() -> admin.describeAcls(AclBindingFilter.ANY)
                            .values()
                            .get()
                            .containsAll(later));
            assertThat(hasRights.call()).isTrue();
            assertThat(admin.describeUserScramCredentials().users().get()).doesNotContain("edge-2");
        }
    }

    private static void assertNoInvitation(Operator.Result result, String why) {
        assertThat(result.code()).isNotZero();
        assertThat(result.err()).contains(why);
        assertThat(result.out()).isEmpty();
    }
}
