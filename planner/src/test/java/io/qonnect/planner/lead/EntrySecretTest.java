package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.planner.output.OutputReconciler;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that an old entry gives up its DNS name without getting the key of a version that rules its cluster out. */
class EntrySecretTest {
    private static final String INGRESS =
            "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {tls: [{secretName: tls}], defaultBackend: {service: {name: web, port: {number: 80}}}}}";
    private static final String FOLLOWS = "entry: {policy: Follows, overlap: 5m}";
    private static final String NOT_IN_A = ", placement: {clusterAffinity: {exclude: [a]}}";

    private final LeadFixture lead = new DocumentLead().lead;
    private final OutputReconciler output = new OutputReconciler();
    private final List<String> sentToA = new ArrayList<>();
    private int carried;

    @BeforeEach
    void connect() {
        Stream.of("a", "b")
                .forEach(cluster -> lead.declare(
                        cluster, open -> open.withConnectivity(TestRecords.connectivity(null, "one", null, Map.of()))));
    }

    @Test
    void afterAMove() {
        publish(1, FOLLOWS, "old-key", "web a=0.9 b=0.1");

        publish(2, FOLLOWS + NOT_IN_A, "new-key", "web b=0.1 a=NotInAffinity");

        assertHiddenWithOldKey();
    }

    @Test
    void afterItsClusterWasLost() {
        publish(1, FOLLOWS, "old-key", "web a=0.9 b=0.1");
        lead.silence("a");

        publish(2, FOLLOWS + NOT_IN_A, "new-key", "web b=0.1 a=NotInAffinity");

        assertHiddenWithOldKey();
    }

    @Test
    void afterAnotherClusterWasNamedForIt() {
        publish(1, "entry: {policy: Stays, cluster: a}", "old-key", "web b=0.9", "web-entry a=0.9");

        publish(2, "entry: {policy: Stays, cluster: b}", "new-key", "web b=0.9", "web-entry b=0.9 a=NotInAffinity");

        assertHiddenWithOldKey();
    }

    @Test
    void anEntryThatStaysWaitsForAClusterOfItsOwn() {
        publish(1, "entry: Stays", "old-key", "web a=0.9 b=0.1");

        publish(2, "entry: Stays" + NOT_IN_A, "new-key", "web b=0.1 a=NotInAffinity");

        assertThat(sentToA).noneMatch(command -> command.contains("new-key"));
        assertThat(lead.decision().pending())
                .singleElement()
                .matches(pending -> pending.has(PendingReason.SECRETS_WITHHELD));
    }

    private void assertHiddenWithOldKey() {
        assertThat(lead.states()).contains("web-entry@a:Draining", "web-entry@b:Serving");
        assertThat(sentToA).noneMatch(command -> command.contains("new-key"));
        assertThat(sentToA).last().asString().contains("old-key", "controller\":\"qonnect");
    }

    private void publish(long generation, String fields, String key, String... sheet) {
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: tls}, stringData: {tls.key: " + key + "}}";
        Wish wish = new Application(
                        LeadFixture.APP,
                        SpreadLead.spec("", List.of(component("web", fields, "web:1", INGRESS, secret))))
                .wish(generation);
        lead.wish(wish);
        output.onWish(wish);
        lead.sheet(sheet);
        lead.settle();
        for (; carried < lead.log.size(); carried++) {
            output.onDecision(lead.log.get(carried), null);
            output.next(Integer.MAX_VALUE).stream()
                    .filter(record -> "a".equals(record.cluster())
                            && record.key().component().equals("web-entry"))
                    .flatMap(record -> Stream.ofNullable(record.value()))
                    .forEach(value -> sentToA.add(new String(value, StandardCharsets.UTF_8)));
        }
    }
}
