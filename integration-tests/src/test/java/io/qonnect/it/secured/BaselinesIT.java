package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.it.operations.Operator;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.process.ChildProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an upgraded federation whose users may at first not create the topic {@code baselines}, and then not read it. */
@NeedsTools
@Tag("slow")
class BaselinesIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    private static AclBinding denial(String principal, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, Topics.BASELINES, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.DENY));
    }

    @Test
    void worksWithoutTheTopicAndUsesItOnceItMay() throws Exception {
        AclBinding hidden = denial("User:*", AclOperation.ALL);
        AclBinding unreadable = denial("User:qonnect-lead", AclOperation.READ);
        try (SecuredFederation federation = new SecuredFederation(folder);
                Admin admin = federation.broker.admin()) {
            admin.createAcls(List.of(hidden, unreadable)).all().get();
            run(federation, "join", SecuredFederation.CLUSTER, "--tier", "edge");
            ChildProcess lead = federation.startLead("lead-1", federation.etcdEnvironment());
            List.of(
                            lead,
                            federation.startStreams("streams-1", federation.users.clientFile("qonnect-streams")),
                            federation.startAgent("agent", federation.users.clientFile(SecuredFederation.CLUSTER)))
                    .forEach(federation::awaitReady);
            await().atMost(PATIENCE)
                    .until(() -> run(federation, "get", "clusters").contains(" Ready "));

            run(federation, "publish", "-f", shop(1), "--wait");
            await().atMost(PATIENCE).until(() -> run(federation, "events").contains(EventReasons.BASELINE_NOT_STORED));
            assertThat(run(federation, "doctor")).contains("no place for the last good versions");

            // the next lead creates the topic, and may write but not read it
            admin.deleteAcls(List.of(hidden.toFilter())).all().get();
            lead.close();
            federation.awaitReady(federation.startLead("lead-2", federation.etcdEnvironment()));
            run(federation, "publish", "-f", shop(2), "--wait");
            await().atMost(PATIENCE).until(() -> stored(federation).contains("example.com/web:2"));

            // only a lead that has read the record deletes it
            admin.deleteAcls(List.of(unreadable.toFilter())).all().get();
            run(federation, "delete", "app", "shop", "--wait");
            await().atMost(PATIENCE).until(() -> stored(federation).isEmpty());
        }
    }

    /** Returns the value of the topic's last record; empty for a tombstone, or if there is none. */
    private static String stored(SecuredFederation federation) {
        AtomicReference<String> last = new AtomicReference<>("");
        try (TopicFollower follower = new TopicFollower(
                federation.users.access(federation.broker.bootstrapServers(), "operator"),
                Topics.BASELINES::equals,
                record -> last.set(record.value() == null ? "" : new String(record.value(), StandardCharsets.UTF_8)))) {
            follower.readToEnd();
        }
        return Objects.requireNonNull(last.get());
    }

    private String shop(int version) throws IOException {
        return Files.writeString(folder.resolve("shop.yaml"), """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: shop}
                spec:
                  components:
                  - name: web
                    spread: {clusters: All}
                    manifests:
                    - apiVersion: apps/v1
                      kind: Deployment
                      metadata: {name: web}
                      spec:
                        selector: {matchLabels: {app: web}}
                        template:
                          metadata: {labels: {app: web}}
                          spec: {containers: [{name: web, image: "example.com/web:%d"}]}
                """.formatted(version))
                .toString();
    }

    /** Runs a command, which must succeed, as the operator, and returns its standard output. */
    private static String run(SecuredFederation federation, String... command) {
        Stream<String> login = Stream.of(
                "--kafka-config", federation.users.clientFile("operator").toString());
        return new Operator(federation.broker.bootstrapServers())
                .run(Stream.concat(Stream.of(command), login).toArray(String[]::new));
    }
}
