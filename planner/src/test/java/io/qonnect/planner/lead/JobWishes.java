package io.qonnect.planner.lead;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;

/** Wishes for a component named front that has a Job or CronJobs, and the reports of its copies. */
public final class JobWishes {
    private JobWishes() {}

    public static JsonNode cronJob(String name, String policy) {
        ObjectNode cronJob = object("CronJob", name);
        cronJob.putObject("spec").put("schedule", "* * * * *").put("concurrencyPolicy", policy);
        return cronJob;
    }

    static JsonNode job(String image) {
        ObjectNode job = object("Job", "batch");
        job.withObject("/spec/template/spec").putArray("containers").addObject().put("image", image);
        return job;
    }

    private static ObjectNode object(String kind, String name) {
        ObjectNode object =
                Json.mapper().createObjectNode().put("apiVersion", "batch/v1").put("kind", kind);
        object.putObject("metadata").put("name", name).put("namespace", "shop");
        return object;
    }

    public static Wish wish(long generation, JsonNode... manifests) {
        ComponentSpec front = Bookinfo.component("front", Tier.edge).withManifests(List.of(manifests));
        return ShopWishes.wish(new SpecBuilder().component(front).only(Objective.energy), generation);
    }

    /** Reports a copy at its present stamp: Available, or Gone if it is Retired. */
    static void reports(LeadFixture lead, String cluster, BatchJobStatus work) {
        reports(lead, "front", cluster, work);
    }

    static void reports(LeadFixture lead, String component, String cluster, BatchJobStatus work) {
        Copy copy = lead.the(component, cluster);
        CopyCondition condition = copy.state().runs() ? CopyCondition.Available : CopyCondition.Gone;
        lead.report(
                cluster,
                ComponentReport.builder(
                                LeadFixture.APP.component(component), copy.stamp(), copy.generation(), condition)
                        .podsScheduled(true)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .work(work)
                        .build());
    }
}
