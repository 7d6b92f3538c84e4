package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RunSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests resources that have a hook, or Jobs with a deadline. */
class JobResourceTest {
    private static final Stamp STAMP = new Stamp(1, 1);
    private static final String JOB =
            "{apiVersion: batch/v1, kind: Job, metadata: {name: work%s}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: main}]}}}}";
    private static final String REPORT =
            "{components: [{name: web, run: {finishBy: 8h, takes: 1h}, manifests: [" + JOB.formatted("") + "]}]}";
    private static final String MIGRATION = "{hooks: Ordered, components: [{name: web, manifests: ["
            + JOB.formatted(", annotations: {helm.sh/hook: pre-upgrade}") + "]}]}";

    private final InMemoryHub hub = new InMemoryHub();

    private Wish publish(String spec) throws IOException {
        hub.applySpec("web", spec);
        hub.pass(10);
        return hub.wish("web");
    }

    private RunSpec run() {
        return hub.wish("web").wanted().orElseThrow().runs().get(0);
    }

    private DecisionBuilder decisionOn(Wish wish) {
        hub.put(Topics.DECISIONS, "", Decision.barrier(new Stamp(1, 0), "t", "qonnect", Instant.EPOCH, "lead"));
        return Decision.change(STAMP, "t", "qonnect", Instant.EPOCH, "lead")
                .application(wish.application())
                .generation(wish.generation());
    }

    private void hookSays(Wish wish, CopyCondition condition, String reason) throws IOException {
        ComponentReport report = ComponentReport.builder(
                        wish.application().component("web"), STAMP, wish.generation(), condition)
                .readyReplicas(1)
                .wantedReplicas(1)
                .reason(reason)
                .build();
        hub.put(Topics.reports("a"), Report.COMPONENT_KEY + report.component(), Report.of("agent", 1, report));
        hub.pass(700);
    }

    private boolean is(ResourceHealth.Kind kind) {
        return hub.resource("web").status().condition(kind).orElseThrow().isTrue();
    }

    @Test
    void aHookKeepsTheResourceReconcilingAndItsFailureStallsIt() throws IOException {
        Wish wish = publish(MIGRATION);
        Copy copy = Copy.builder("web", "a", CopyState.Serving, STAMP)
                .generation(wish.generation())
                .build();
        hub.put(
                Topics.DECISIONS,
                wish.application().toString(),
                decisionOn(wish).copies(List.of(copy)).build());

        hookSays(wish, CopyCondition.Progressing, ComponentReport.HOOK_RUNS);
        assertThat(is(ResourceHealth.Kind.Reconciling)).isTrue();

        hookSays(wish, CopyCondition.Failed, ComponentReport.HOOK_FAILED);
        assertThat(is(ResourceHealth.Kind.Stalled)).isTrue();
        assertThat(hub.specs).hasSize(1);
    }

    @Test
    void aResourceIsReadyWhileItsJobsWait() throws IOException {
        Wish wish = publish(REPORT);
        JobRun waiting =
                new JobRun(wish.generation(), "", run(), run().deadline(Instant.EPOCH), JobRun.State.Waiting, null);
        hub.put(
                Topics.DECISIONS,
                wish.application().toString(),
                decisionOn(wish).runs(Map.of("web", waiting)).build());
        hub.pass(2);

        assertThat(hub.reason("web")).isEqualTo("Scheduled");
        assertThat(is(ResourceHealth.Kind.Ready)).isTrue();
    }

    @Test
    void onlyAChangeOfTheResourceCountsAsPublishing() throws IOException {
        hub.applySpec("web", REPORT);
        hub.edit("web", resource -> resource.withObject("/metadata/labels").put("night", "1"));
        hub.pass(10);
        RunSpec first = run();

        hub.restartGateway();
        hub.pass(700);
        assertThat(run()).isEqualTo(first);

        hub.edit("web", resource -> resource.withObject("/metadata/labels").put("night", "2"));
        hub.pass(2);
        assertThat(run().deadline(Instant.EPOCH)).isAfter(first.deadline(Instant.EPOCH));
    }

    @Test
    void otherClustersOfTheTenantKeepTheDeadline() throws IOException {
        hub.tenants.apply("shop", "{clusters: [a, b]}");
        hub.pass(3);
        publish(REPORT);
        RunSpec first = run();

        hub.tenants.apply("shop", "{clusters: [a]}");
        hub.pass(60);

        assertThat(hub.wish("web").wanted().orElseThrow().components())
                .allMatch(component -> component.affinity().clusterNames().equals(List.of("a")));
        assertThat(run()).isEqualTo(first);
    }
}
