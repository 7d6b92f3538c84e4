package io.qonnect.testbed.simulation.controlplane;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.disclosure.SentSecret;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.LeadOutputRecord;
import io.qonnect.planner.output.LinkInputForwarder;
import io.qonnect.planner.output.LinkReconciler;
import io.qonnect.planner.output.NetworkingOutputRecord;
import io.qonnect.planner.output.OutputReconciler;
import io.qonnect.planner.output.RevocationGate;
import io.qonnect.planner.output.SentSecretRecorder;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A {@link LeadCore} that holds the lease for ever, with its {@link OutputReconciler} and a log in memory. */
public final class ModelledLead {
    private final LeadCoreSettings settings;
    private final LeadCore core;
    private final OutputReconciler output = new OutputReconciler();
    private final RevocationGate revocations = new RevocationGate();
    private final SentSecretRecorder sentSecrets = new SentSecretRecorder();
    private final Supplier<InputArrival> clock;
    private final Consumer<LeadEffect> observer;
    private @Nullable List<LeadInput> records;
    private UnaryOperator<LeadInput> view = UnaryOperator.identity();
    private @Nullable LinkReconciler links;
    private @Nullable LongConsumer planningTimes;

    /** Creates a lead that passes each of its effects to {@code observer}, and answers those that concern Kafka by itself. */
    public ModelledLead(LeadCoreSettings settings, Supplier<InputArrival> clock, Consumer<LeadEffect> observer) {
        this.settings = settings;
        this.core = new LeadCore(settings);
        this.clock = clock;
        this.observer = observer;
    }

    /** Keeps every record that this lead reads from now on, so that {@link #successor} can read them again. */
    void keepRecords() {
        records = new ArrayList<>();
    }

    /** Makes this lead route calls between clusters too. Must be called before any record is read. */
    public void routeCalls() {
        links = new LinkReconciler();
    }

    /** Passes on the CPU time in ns of each batch in which this lead decides, without the writing of the decisions. */
    public void measurePlanning(LongConsumer times) {
        planningTimes = times;
    }

    /** Returns a new process that has read the kept records, and knows of no command that was sent. */
    ModelledLead successor(UnaryOperator<LeadInput> itsView) {
        ModelledLead next = new ModelledLead(settings, clock, observer);
        next.view = itsView;
        next.keepRecords();
        for (LeadInput record : Objects.requireNonNull(records, "this lead has kept no records")) {
            next.handle(
                    record instanceof LeadInput.ReportRead read
                            ? new LeadInput.ReportRead(read.cluster(), read.report(), true, null)
                            : record);
        }
        return next;
    }

    private static boolean isRecord(LeadInput input) {
        return input instanceof LeadInput.WishRead
                || input instanceof LeadInput.BaselineRead
                || input instanceof LeadInput.SheetRead
                || input instanceof LeadInput.ProfileRead
                || input instanceof LeadInput.RegistrationRead
                || input instanceof LeadInput.ReportRead
                || input instanceof LeadInput.DecisionRead;
    }

    /** Makes this replica the leader. It must have read the reports of the given clusters. */
    public void lead(long epoch, Collection<String> clusters) {
        handle(new LeadInput.TermGranted(epoch, "term"));
        handle(new LeadInput.LeaseRenewed(Long.MAX_VALUE));
        handle(new LeadInput.SharedCaughtUp());
        handle(new LeadInput.PartitionCaughtUp(0));
        clusters.forEach(cluster -> handle(new LeadInput.ReportsCaughtUp(cluster)));
    }

    /**
     * Passes an input to the {@link LeadCore}. Each resulting decision is acknowledged and fed back at once, in place of a round trip through Kafka. It is still written and parsed as JSON, so that this CPU time is measured.
     */
    public void handle(LeadInput input) {
        if (records != null && isRecord(input)) {
            records.add(input);
        }
        process(view.apply(input));
    }

    private void process(LeadInput input) {
        if (input instanceof LeadInput.BaselineRead read) {
            output.onBaseline(read.application(), read.baseline());
        }
        if (input instanceof LeadInput.WishRead read) {
            output.onWish(read.wish());
            sentSecrets.onWish(
                    read.wish(),
                    core.decisionLog().decision(read.wish().application()).orElse(null));
        }
        if (input instanceof LeadInput.RegistrationRead read) {
            revocations.onRegistration(read.cluster(), read.registration()).forEach(this::onSendFailed);
        }
        if (input instanceof LeadInput.DecisionRead read) {
            sentSecrets.onDecision(read.offset(), read.decision());
        }
        if (input instanceof LeadInput.DecisionRead read && read.decision().application() != null) {
            output.onDecision(read.decision(), null);
            if (links != null) {
                links.onDecision(read.decision());
            }
        }
        if (links != null) {
            LinkInputForwarder.forward(input, links);
        }
        for (LeadEffect effect : effectsOf(input)) {
            observer.accept(effect);
            if (effect instanceof LeadEffect.Append append) {
                long offset = core.decisionLog().nextOffset();
                handle(new LeadInput.AppendAcked(append.decision().stamp(), offset));
                handle(LeadInput.DecisionRead.of(
                        offset,
                        Json.tryRead(Json.bytes(append.decision()), Decision.class)
                                .orElseThrow()));
            } else if (effect instanceof LeadEffect.ReadReports read) {
                handle(new LeadInput.ReportsReadTo(read.cluster(), read.askedNanos()));
            } else if (effect instanceof LeadEffect.WriteBaseline write) {
                handle(new LeadInput.BaselineRead(write.application(), write.baseline()));
            } else if (effect instanceof LeadEffect.Trim trim) {
                handle(new LeadInput.LogStart(trim.before()));
            }
        }
    }

    private void onSendFailed(LeadOutputRecord record) {
        if (record instanceof ComponentOutputRecord command) {
            output.onSendFailed(command);
        } else if (record instanceof NetworkingOutputRecord link && links != null) {
            links.onSendFailed(link);
        }
    }

    /** Returns the Secrets that the decisions have given to clusters. */
    public Set<SentSecret> sentSecrets() {
        return sentSecrets.unstored();
    }

    private List<LeadEffect> effectsOf(LeadInput input) {
        if (planningTimes == null || !(input instanceof LeadInput.EndOfBatch)) {
            return core.handle(clock.get(), input);
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        List<LeadEffect> effects = core.handle(clock.get(), input);
        if (effects.stream()
                .anyMatch(effect -> effect instanceof LeadEffect.Append append
                        && append.decision().application() != null)) {
            planningTimes.accept(threads.getCurrentThreadCpuTime() - start);
        }
        return effects;
    }

    /** Returns the links and the peers to probe that the command topics lack; none without {@link #routeCalls}. */
    List<NetworkingOutputRecord> sendLinks() {
        List<NetworkingOutputRecord> sent = new ArrayList<>();
        while (links != null && links.hasPendingWork()) {
            for (NetworkingOutputRecord record : revocations.admit(links.next(500))) {
                links.onTail(record.cluster(), record.recordKey(), record.value());
                sent.add(record);
            }
        }
        return sent;
    }

    /** Lets the lead decide, and returns its records for the command topics and the {@code placements} topic. */
    public List<ComponentOutputRecord> decide() {
        long end = core.decisionLog().nextOffset();
        handle(new LeadInput.LogEnd(end, end));
        handle(new LeadInput.EndOfBatch());
        List<ComponentOutputRecord> sent = new ArrayList<>();
        while (output.hasPendingWork()) {
            sent.addAll(revocations.admit(output.next(500)));
        }
        for (ComponentOutputRecord record : sent) {
            String cluster = record.cluster();
            if (cluster == null) {
                output.onPlacementTail(record.key(), record.value());
            } else {
                output.onCommandTail(cluster, record.key(), record.value());
            }
        }
        return sent;
    }

    /** Returns the {@link Copy} of a component in a cluster according to the newest decision; empty = there is none. */
    public Optional<Copy> copy(ComponentKey component, String cluster) {
        return core.decisionLog()
                .decision(component.application())
                .map(decision -> decision.copy(component.component(), cluster));
    }

    public long servingCopies() {
        return core.decisionLog().decisions().values().stream()
                .flatMap(decision -> decision.copies().stream())
                .filter(copy -> copy.state() == CopyState.Serving)
                .count();
    }
}
