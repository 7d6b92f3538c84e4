package io.qonnect.testbed.bench.growth;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.assess.AssessCore;
import io.qonnect.streams.assess.ReadingValidator;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.intake.IntakeCore;
import io.qonnect.streams.intake.SealingSetup;
import io.qonnect.streams.score.ScoreTask;
import io.qonnect.testbed.bench.growth.StageCpuMeter.Core;
import io.qonnect.testbed.simulation.controlplane.ModelledLead;
import io.qonnect.testbed.simulation.model.ClusterFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Runs the logic of the Kafka Streams stages and of the lead in one thread, without Kafka and with simulated agents.
 * Each record is written and parsed as JSON, as it is in production. The monotonic clock never advances, so no
 * heartbeat times out.
 */
final class InMemoryPipeline {
    private final StageCpuMeter meter;
    private final IntakeCore intake = new IntakeCore(KeptVersions.NONE, SealingSetup.OFF);
    private final AssessCore assess = new AssessCore(AssessSettings.defaults());
    private final ReadingValidator readingValidator = new ReadingValidator();
    private final ScoreTask score = new ScoreTask();
    private final Map<String, ModelledAgent> agents = new TreeMap<>();
    private Instant now = Instant.now();
    private final ModelledLead lead = new ModelledLead(
            LeadCoreSettings.defaults("qonnect", "lead-1"), () -> InputArrival.untraced(0, now), effect -> {});
    private long offset;

    InMemoryPipeline(List<ClusterProfile> clusters, int nodes, StageCpuMeter meter) {
        this.meter = meter;
        score.core().advance(now);
        for (ClusterProfile cluster : clusters) {
            String name = cluster.cluster();
            ClusterRegistration registration = ClusterFactory.registration(cluster);
            ModelledAgent agent = new ModelledAgent(cluster);
            agents.put(name, agent);
            lead.handle(new LeadInput.RegistrationRead(name, registration));
            run(Core.assess, () -> assess.registration(incoming(Topics.CLUSTERS, name, Json.bytes(registration)), 0));
            report(name, agent.node(now));
            agent.fullNodes(nodes - 1, now).forEach(node -> report(name, node));
            report(name, agent.heartbeat());
        }
        run(Core.assess, () -> assess.tick(0));
        lead.lead(1, agents.keySet());
        settle();
    }

    /** Publishes an application, and returns when its components serve. */
    void publish(AppKey application, byte[] spec) {
        run(Core.intake, () -> intake.spec(incoming(Topics.SPECS, application.toString(), spec)));
        settle();
    }

    void heartbeat(String cluster) {
        report(cluster, Objects.requireNonNull(agents.get(cluster)).heartbeat());
        settle();
    }

    /**
     * Publishes a metric reading an hour after the last one, and returns when every affected application was scored.
     */
    void reading(byte[] reading) {
        now = now.plus(Duration.ofHours(1));
        long at = assess.nextReading();
        run(
                Core.assess,
                () -> assess.readings(
                        readingValidator.check(at, now, reading).stream().toList(), now));
        run(Core.assess, () -> assess.tick(0));
        score.core().advance(now);
        settle();
    }

    long servingCopies() {
        return lead.servingCopies();
    }

    private void report(String cluster, Report report) {
        byte[] value = Json.bytes(report);
        run(Core.assess, () -> assess.report(cluster, incoming(Topics.reports(cluster), key(report), value), 0));
        toLead(() -> LeadInput.ReportRead.fresh(cluster, parse(value, Report.class)));
    }

    private static String key(Report report) {
        ComponentReport copy = report.component();
        NodeReport node = report.node();
        if (copy != null) {
            return Report.COMPONENT_KEY + copy.component();
        }
        return node == null ? Report.HEARTBEAT_KEY : Report.NODE_KEY + node.name();
    }

    private void settle() {
        List<ComponentOutputRecord> sent;
        do {
            while (score.core().isMarked()) {
                run(Core.score, () -> score.next().orElse(List.of()));
            }
            sent = meter.measure(Core.lead, lead::decide);
            sent.forEach(this::deliver);
        } while (!sent.isEmpty());
    }

    private void deliver(ComponentOutputRecord record) {
        String cluster = record.cluster();
        byte[] value = record.value();
        if (cluster != null) {
            ModelledAgent agent = Objects.requireNonNull(agents.get(cluster));
            lead.copy(record.key(), cluster)
                    .ifPresent(copy -> agent.execute(record.key(), copy, now).forEach(one -> report(cluster, one)));
        } else if (value != null) {
            run(Core.score, () -> score.onPlacement(parse(value, Placement.class)));
        }
    }

    /** A record that one of the stages has published. */
    @SuppressWarnings("ArrayRecordComponent") // instances are never compared
    private record PublishedRecord(Class<?> type, byte[] json) {}

    private void run(Core core, Supplier<List<StreamEffect>> work) {
        meter.measure(core, () -> serialize(work.get())).forEach(this::forward);
    }

    private static List<PublishedRecord> serialize(List<StreamEffect> effects) {
        List<PublishedRecord> published = new ArrayList<>();
        for (StreamEffect effect : effects) {
            if (effect instanceof StreamEffect.Publish publish) {
                published.add(new PublishedRecord(publish.value().getClass(), Json.bytes(publish.value())));
            }
        }
        return published;
    }

    private void forward(PublishedRecord record) {
        byte[] value = record.json();
        if (record.type() == Wish.class) {
            toLead(() -> new LeadInput.WishRead(0, parse(value, Wish.class)));
            run(Core.score, () -> score.onWish(parse(value, Wish.class)));
        } else if (record.type() == ClusterProfile.class) {
            toLead(() -> new LeadInput.ProfileRead(parse(value, ClusterProfile.class)));
            run(Core.score, () -> score.onProfile(parse(value, ClusterProfile.class), offset++));
        } else {
            toLead(() -> new LeadInput.SheetRead(parse(value, ScoreSheet.class)));
        }
    }

    private void toLead(Supplier<LeadInput> input) {
        meter.measure(Core.lead, () -> {
            lead.handle(input.get());
            return lead;
        });
    }

    private IncomingRecord incoming(String topic, String key, byte[] value) {
        return IncomingRecord.withoutHeaders(topic, 0, offset++, key.getBytes(StandardCharsets.UTF_8), value);
    }

    private static <T> T parse(byte[] json, Class<T> type) {
        return Json.tryRead(json, type).orElseThrow();
    }
}
