package io.qonnect.testbed.simulation.controlplane;

import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.liveness.LivenessTimeouts;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.NetworkingOutputRecord;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Connects {@link ModelledStreams} and a {@link ModelledLead}, and moves their clock in ticks. Agents send a heartbeat for each tick, so the timeouts for heartbeats are counted in ticks. All other settings are the defaults.
 */
public final class ModelledControlPlane {
    /** Receives what leaves the control plane. */
    public interface Listener {
        /** Takes the command for a copy. */
        default void command(ComponentKey component, Copy copy) {}

        /** Takes the command as its agent reads it from the topic. */
        default void commandRecord(String cluster, byte[] value) {}

        /** Takes links or peers to probe as an agent reads them from its topic. */
        default void networking(NetworkingOutputRecord record) {}

        default void placement(Placement placement) {}

        /** Takes the value of each record that Streams or the lead writes, except commands and the events of Streams. */
        default void written(Object record) {}

        /** Takes an event of Streams or of the lead. */
        void event(String reason, String message);
    }

    private static final LeadCoreSettings LEAD = LeadCoreSettings.defaults("qonnect", "lead-1");

    private final Duration tick;
    private final Duration silentAfter;
    private final Listener listener;
    private final StoredState state;

    private final Set<String> clusters = new TreeSet<>();
    private final Queue<Object> published = new ArrayDeque<>();
    private final List<TopicRecord> history = new ArrayList<>();
    private InputArrival now;
    private ModelledStreams streams;
    private ModelledLead lead;
    private boolean requireDeclaredLabels;
    private boolean streamsLost;
    private boolean leadLost;

    /** The placements and requests that Score has not read, because Streams is lost. */
    private final List<Object> unscored = new ArrayList<>();

    public ModelledControlPlane(Instant start, Duration tick, StoredState state, Listener listener) {
        this(
                start,
                tick,
                LivenessTimeouts.of(
                        tick.multipliedBy(2),
                        tick.multipliedBy(3),
                        tick,
                        LEAD.liveness().massShare(),
                        Duration.ZERO),
                tick.multipliedBy(3),
                state,
                listener);
    }

    /** Creates a control plane with the timeouts of production, for a caller that chooses each step of the clock. */
    public static ModelledControlPlane withDefaultTimeouts(Instant start, StoredState state, Listener listener) {
        return new ModelledControlPlane(
                start,
                Duration.ofSeconds(1),
                LEAD.liveness(),
                AssessSettings.defaults().silentAfter(),
                state,
                listener);
    }

    private ModelledControlPlane(
            Instant start,
            Duration tick,
            LivenessTimeouts liveness,
            Duration silentAfter,
            StoredState state,
            Listener listener) {
        this.tick = tick;
        this.silentAfter = silentAfter;
        this.listener = listener;
        this.state = state;
        this.now = InputArrival.untraced(0, start);
        lead = new ModelledLead(LEAD.withLiveness(liveness), () -> now, this::observe);
        streams = startStreams();
    }

    public Instant now() {
        return now.at();
    }

    public ModelledLead lead() {
        return lead;
    }

    public ModelledStreams streams() {
        return streams;
    }

    /** Returns the records of the topic {@code history}. */
    public List<TopicRecord> history() {
        return Collections.unmodifiableList(history);
    }

    /** Lets the lead begin its term, once the clusters are registered. */
    public void elect(long epoch) {
        lead.lead(epoch, clusters);
    }

    /** Makes {@link #replaceLead} possible. Must be called before any record is written. */
    public void keepRecords() {
        lead.keepRecords();
    }

    /** Replaces the lead with a process that reads all topics from their start, and sends every command again. */
    public void replaceLead(long epoch) {
        replaceLead(epoch, UnaryOperator.identity());
    }

    /** Replaces the lead with one that reads each input through a view, which may hide what an earlier release ignores. */
    public void replaceLead(long epoch, UnaryOperator<LeadInput> view) {
        leadLost = false;
        lead = lead.successor(view);
        elect(epoch);
    }

    /** Restarts Streams with the setting {@code QONNECT_REQUIRE_DECLARED_LABELS}. The modelled Intake forgets its tenants. */
    public void requireDeclaredLabels() {
        requireDeclaredLabels = true;
        restartStreams();
        streams.republishProfiles();
    }

    /** Replaces Streams with a process that has only the stored state. */
    public void restartStreams() {
        streamsLost = false;
        streams = startStreams();
        unscored.forEach(streams::score);
        unscored.clear();
    }

    /** Stops all scoring until {@link #restartStreams}. Nothing may be published meanwhile. */
    public void loseStreams() {
        streamsLost = true;
    }

    /** Stops all decisions until {@link #replaceLead}. */
    public void loseLead() {
        leadLost = true;
    }

    private ModelledStreams startStreams() {
        AssessSettings defaults = AssessSettings.defaults();
        return new ModelledStreams(
                AssessSettings.of(silentAfter, defaults.staleAfter(), defaults.band())
                        .withRequireDeclaredLabels(requireDeclaredLabels),
                state,
                () -> now,
                published::add);
    }

    public void register(ClusterRegistration registration) {
        clusters.add(registration.name());
        lead.handle(new LeadInput.RegistrationRead(registration.name(), registration));
        streams.registration(registration.name(), Json.bytes(registration));
    }

    public void publish(AppKey application, byte[] document) {
        streams.spec(application.toString(), document);
    }

    /** Publishes an application at a given offset of {@code specs}. */
    public void publish(AppKey application, byte[] document, long offset) {
        streams.spec(application.toString(), document, offset);
    }

    public void delete(AppKey application) {
        streams.spec(application.toString(), null);
    }

    public void publishTenant(String namespace, byte[] document) {
        streams.spec(TenantDocumentCodec.key(namespace), document);
    }

    public void reading(Instant arrival, byte[] document) {
        streams.reading(arrival, document);
    }

    public void report(String cluster, String key, Report report) {
        streams.report(cluster, key, Json.bytes(report));
        reportToLead(cluster, report);
    }

    /** Passes a report to the lead alone, which saves the time of its JSON if Streams can do without it. */
    public void reportToLead(String cluster, Report report) {
        lead.handle(LeadInput.ReportRead.fresh(cluster, report));
    }

    /** Advances the clock by one tick. */
    public void advance() {
        advance(tick);
    }

    public void advance(Duration step) {
        now = InputArrival.untraced(now.nanos() + step.toNanos(), now.at().plus(step));
        streams.sample();
    }

    /** Runs all stages until none has more to do at the present time. */
    public void settle() {
        deliver();
        if (!streamsLost) {
            streams.work();
        }
        List<ComponentOutputRecord> sent;
        do {
            deliver();
            if (!streamsLost) {
                streams.scoreWaiting();
            }
            deliver();
            sent = leadLost ? List.of() : lead.decide();
            sent.forEach(this::send);
            lead.sendLinks().forEach(listener::networking);
        } while (!sent.isEmpty() || !published.isEmpty());
    }

    private void deliver() {
        for (Object record = published.poll(); record != null; record = published.poll()) {
            if (record instanceof Wish wish) {
                lead.handle(new LeadInput.WishRead(0, wish));
            } else if (record instanceof ClusterProfile profile) {
                lead.handle(new LeadInput.ProfileRead(profile));
            } else if (record instanceof ScoreSheet sheet) {
                lead.handle(new LeadInput.SheetRead(sheet));
            } else if (record instanceof ServiceReading reading) {
                lead.handle(new LeadInput.ServiceLevelRead(reading));
            } else if (record instanceof StreamEffect.EmitEvent event) {
                listener.event(event.reason(), event.message());
            } else if (record instanceof HistoryRecord) {
                history.add(TopicRecord.withoutHeaders(
                        Topics.HISTORY, 0, history.size(), now().toEpochMilli(), null, Json.bytes(record)));
            }
            listener.written(record);
            if (streamsLost) {
                unscored.add(record);
            } else {
                streams.score(record);
            }
        }
    }

    private void send(ComponentOutputRecord record) {
        String cluster = record.cluster();
        byte[] value = record.value();
        if (cluster != null) {
            lead.copy(record.key(), cluster).ifPresent(copy -> listener.command(record.key(), copy));
            if (value != null) {
                listener.commandRecord(cluster, value);
            }
        } else if (value != null) {
            Placement placement = Json.tryRead(value, Placement.class).orElseThrow();
            listener.placement(placement);
            published.add(placement);
        }
    }

    private void observe(LeadEffect effect) {
        if (effect instanceof LeadEffect.RequestRescore request) {
            published.add(request.rescore());
        } else if (effect instanceof LeadEffect.EmitEvent emitted) {
            listener.event(emitted.event().reason(), emitted.event().message());
            listener.written(emitted.event());
        } else if (effect instanceof LeadEffect.Append append) {
            listener.written(append.decision());
        } else if (effect instanceof LeadEffect.EndTerm end) {
            throw new IllegalStateException("the only lead has ended its term: " + end.detail());
        }
    }
}
