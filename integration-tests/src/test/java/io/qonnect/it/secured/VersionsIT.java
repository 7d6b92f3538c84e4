package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.cli.Main;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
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

/**
 * Tests an application's version history, the recording of authors, and conditional changes. At first, Streams lacks
 * the right to write the topic of versions.
 */
@NeedsTools
@Tag("slow")
class VersionsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final AclBinding WRITE_VERSIONS = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, Topics.VERSIONS, PatternType.LITERAL),
            new AccessControlEntry("User:qonnect-streams", "*", AclOperation.WRITE, AclPermissionType.ALLOW));

    @TempDir
    Path folder;

    @SuppressWarnings("NullAway.Init") // the test itself initializes this field
    private SecuredFederation guarded;

    private String printed = "";

    @Test
    void keepsVersionsOnceItMayAndGoesBackToThem() throws Exception {
        try (SecuredFederation federation = new SecuredFederation(folder);
                var admin = federation.broker.admin()) {
            guarded = federation;
            assertThat(admin.deleteAcls(List.of(WRITE_VERSIONS.toFilter()))
                            .all()
                            .get())
                    .hasSize(1);
            run(0, "join", SecuredFederation.CLUSTER, "--tier", "edge");
            List.of(
                            guarded.startLead("lead-1", guarded.etcdEnvironment()),
                            guarded.startStreams("streams-1", guarded.users.clientFile("qonnect-streams")),
                            guarded.startAgent("agent", guarded.users.clientFile(SecuredFederation.CLUSTER)))
                    .forEach(guarded::awaitReady);
            await().atMost(PATIENCE).until(() -> run(0, "get", "clusters").contains(" Ready "));

            run(0, "publish", "-f", shop(0), "--wait");
            run(0, "publish", "-f", shop(1), "--wait");
            await().atMost(PATIENCE)
                    .until(() -> run(0, "events").contains("for " + Topics.VERSIONS + " was not written"));
            assertThat(generations()).containsExactly("1");

            admin.createAcls(List.of(WRITE_VERSIONS)).all().get();
            run(0, "publish", "-f", shop(2), "--wait");
            await().atMost(PATIENCE).until(() -> generations().equals(List.of("1", "2")));

            goesBack();
            refusesAChangeOfAReplacedVersion();
            bringsBackADeletedApplication();
        }
    }

    private void goesBack() throws IOException {
        assertThat(run(1, "diff", "shop")).contains("example.com/web:1", "example.com/web:2", "*** (after)");
        assertThat(run(0, "rollback", "shop", "--dry-run=server")).contains("+++ shop/shop generation 1", "edge-7");
        run(0, "rollback", "shop", "--wait");
        assertThat(run(0, "diff", "-f", shop(1))).isEmpty();
        assertThat(guarded.member().view().get(ApiResource.DEPLOYMENTS, "shop", "web"))
                .hasValueSatisfying(web -> assertThat(web.toString()).contains("example.com/web:1"));
        assertThat(run(0, "history", "shop")).contains("back to 1");
        assertThat(run(0, "history", "shop", "2")).contains("password: '***'");
        assertThat(printed).doesNotContain("hunter");
    }

    private void refusesAChangeOfAReplacedVersion() throws IOException {
        run(3, "publish", "-f", shop(4), "--if-generation", "2");
        try (RecordSender sender =
                new RecordSender(guarded.users.access(guarded.broker.bootstrapServers(), "submitter"))) {
            byte[] value = Files.readAllBytes(Path.of(shop(4)));
            for (long expected : List.of(2L, 3L)) {
                sender.send(
                        Topics.SPECS,
                        RecordSender.SPEC,
                        "shop",
                        value,
                        ChangeHeaders.by("pipeline").expecting(ExpectedGeneration.of(expected)));
            }
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(run(0, "describe", "app", "shop"))
                        .contains("Generation 5.", "Published by pipeline at ", "but shop/shop is at generation 3"));
    }

    private void bringsBackADeletedApplication() throws IOException {
        run(0, "delete", "app", "shop", "--if-generation", "5", "--wait");
        run(0, "rollback", "shop", "--wait");
        assertThat(run(0, "diff", "-f", shop(4))).isEmpty();
        await().atMost(PATIENCE).until(() -> generations().equals(List.of("1", "2", "3", "5", "6", "7")));
    }

    private List<String> generations() {
        return run(0, "history", "shop")
                .lines()
                .skip(1)
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    private String shop(int version) throws IOException {
        return Files.writeString(folder.resolve("shop.yaml"), """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: shop}
                spec:
                  components:
                  - name: web
                    manifests:
                    - {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: hunter%1$d}}
                    - apiVersion: apps/v1
                      kind: Deployment
                      metadata: {name: web}
                      spec:
                        selector: {matchLabels: {app: web}}
                        template:
                          metadata: {labels: {app: web}}
                          spec: {containers: [{name: web, image: "example.com/web:%1$d"}]}
                """.formatted(version))
                .toString();
    }

    /** Runs a command as the operator, and returns its standard output. */
    private String run(int exitCode, String... command) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Stream<String> access = Stream.of(
                "--bootstrap-servers",
                guarded.broker.bootstrapServers(),
                "--kafka-config",
                guarded.users.clientFile("operator").toString());
        int code = Main.run(
                new PrintWriter(out),
                new PrintWriter(err),
                Stream.concat(Stream.of(command), access).toArray(String[]::new));
        printed += out.toString() + err;
        assertThat(code).as("%s: %s%s", List.of(command), out, err).isEqualTo(exitCode);
        return out.toString();
    }
}
