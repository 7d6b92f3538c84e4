package io.qonnect.routes.process;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.leadership.LeadershipStateMachine.Phase;
import io.qonnect.planner.output.LinkInputForwarder;
import io.qonnect.planner.output.LinkReconciler;
import io.qonnect.planner.output.OutputReconciler;
import io.qonnect.planner.output.QuotaPolicyReconciler;
import io.qonnect.planner.output.SentSecretRecorder;
import io.qonnect.routes.metrics.LeadMetrics;
import io.qonnect.telemetry.Traces;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main loop of a replica. It takes inputs from the {@link Mailbox}, passes them to the decision logic in
 * {@link LeadCore}, and executes each resulting {@link LeadEffect}. It also sends the records that follow from
 * decisions to the topics {@code commands.<cluster>} and {@code placements}. Runs on one thread and blocks only on the
 * mailbox.
 */
public final class LeadLoop {
    private static final Logger LOG = LoggerFactory.getLogger(LeadLoop.class);

    /**
     * Maximum number of batches that one iteration takes from the mailbox. {@link LeadCore} decides at the end of an
     * iteration, so the limit keeps a steady flow of records from postponing decisions forever.
     */
    private static final int MAX_BATCHES = 256;

    /**
     * The main loop counts as stuck when it has not finished an iteration for this time. Even an idle loop iterates
     * every few seconds.
     */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    private final LeadCore core;
    private final HeartbeatCompleter heartbeats = new HeartbeatCompleter();
    private final OutputReconciler reconciler;
    private final LinkReconciler links = new LinkReconciler();
    private final QuotaPolicyReconciler quotas = new QuotaPolicyReconciler();
    private final SentSecretRecorder sentSecrets = new SentSecretRecorder();
    private final ScoreSheetBatcher sheets = new ScoreSheetBatcher();
    private final OutputSender sender;
    private final LeadMetrics metrics;
    private final Mailbox mailbox;
    private final LeadLoopAdapters adapters;
    private final long offsetRequestInterval;

    private final CompletableFuture<Boolean> folded = new CompletableFuture<>();
    private volatile long foldTarget = Long.MAX_VALUE;
    private volatile boolean stopping;
    private volatile boolean hot;
    private volatile long lastRound = System.nanoTime();
    private Instant roundBegun = Instant.now();

    private long epoch = -1;
    private long caughtUpFor = -1;
    private long leadingFor = -1;
    private long wakeAt;
    private long nextOffsetRequestAt;
    private long lastNanos = Long.MIN_VALUE;

    public LeadLoop(LeadCoreSettings settings, Mailbox mailbox, LeadLoopAdapters adapters) {
        core = new LeadCore(settings);
        metrics = new LeadMetrics(core);
        reconciler = new OutputReconciler();
        sender = new OutputSender(reconciler, links, quotas, adapters.output());
        this.mailbox = mailbox;
        this.adapters = adapters;
        offsetRequestInterval = settings.term().logSilence() / 4;
        wakeAt = System.nanoTime();
    }

    /** Runs until {@link #stop}. An exception indicates a bug, and the process must end. */
    public void run() throws InterruptedException {
        while (!stopping) {
            List<LeadLoopMessage> items = mailbox.take(Math.max(0, next() - System.nanoTime()));
            roundBegun = Instant.now();
            for (int batches = 1; items != null; batches++) {
                items.forEach(this::handle);
                items = batches < MAX_BATCHES ? mailbox.take(0) : null;
            }
            if (!stopping) {
                sheets.takeDue(System.nanoTime()).forEach(sheet -> dispatch(sheet.arrival(), sheet.input()));
                dispatch(now(), new LeadInput.EndOfBatch());
                afterDrained(System.nanoTime());
            }
        }
    }

    /**
     * Calls {@link #run} and reports any exception to {@code fatal}; meant for a separate thread. If the failure went
     * unreported, the replica would keep its lease and no other replica could lead.
     */
    public void runReportingErrors(Consumer<Throwable> fatal) {
        try {
            run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            fatal.accept(e);
        }
    }

    /** Makes {@link #run} return soon. No further decisions are made. */
    public void stop() {
        stopping = true;
        mailbox.postInput(new LeadInput.EndOfBatch());
    }

    /**
     * Returns a future that completes when the main loop has applied the records of {@code decisions} up to the given
     * offset.
     */
    public CompletableFuture<Boolean> decisionsAppliedUpTo(long offset) {
        foldTarget = offset;
        mailbox.postInput(new LeadInput.EndOfBatch());
        return folded;
    }

    /**
     * Records that the replica has finished its initial read of the topics. From now on, the loop updates the gauges,
     * and {@link #isStuck} monitors it.
     */
    public void markHotStandby() {
        lastRound = System.nanoTime();
        hot = true;
    }

    /**
     * Whether the loop has not finished an iteration for {@link #STUCK_AFTER}, which fails the liveness check. Always
     * false during the initial read of the topics.
     */
    public boolean isStuck() {
        return hot && System.nanoTime() - lastRound > STUCK_AFTER.toNanos();
    }

    /** Returns a future that completes when the gauges show the present state. */
    public CompletableFuture<Boolean> refreshGauges() {
        CompletableFuture<Boolean> refreshed = metrics.requestRefresh();
        mailbox.postInput(new LeadInput.EndOfBatch());
        return refreshed;
    }

    private long next() {
        long at = Math.min(Math.min(wakeAt, sheets.dueAt()), sender.wakeAt(System.nanoTime()));
        return epoch >= 0 ? Math.min(at, nextOffsetRequestAt) : at;
    }

    private void handle(LeadLoopMessage item) {
        switch (item) {
            case LeadLoopMessage.CoreInput coreInput -> {
                if (isRescored(coreInput.input())) {
                    sheets.add(coreInput, System.nanoTime());
                } else {
                    dispatch(coreInput.arrival(), coreInput.input());
                }
            }
            case LeadLoopMessage.CaughtUp caught -> {
                if (caught.epoch() == epoch) {
                    dispatch(now(), caught.input());
                }
            }
            case LeadLoopMessage.CommandTail tail -> reconciler.onCommandTail(tail.cluster(), tail.key(), tail.value());
            case LeadLoopMessage.LinkTail tail -> links.onTail(tail.cluster(), tail.key(), tail.value());
            case LeadLoopMessage.QuotaTail tail -> quotas.onTail(tail.cluster(), tail.namespace(), tail.value());
            case LeadLoopMessage.SentSecretTail tail -> sentSecrets.onStored(tail.offset(), tail.key(), tail.value());
            case LeadLoopMessage.TenantRead read -> quotas.onTenant(read.tenant());
            case LeadLoopMessage.KeysLoaded loaded -> onKeys(loaded.keys());
            case LeadLoopMessage.PlacementTail tail -> reconciler.onPlacementTail(tail.key(), tail.value());
            case LeadLoopMessage.SendResult sendResult -> sender.onSendResult(sendResult, System.nanoTime());
            case LeadLoopMessage.CommandTopics topics -> sender.topics(topics.clusters(), topics.anew());
        }
    }

    /**
     * Whether the input should wait in the {@link ScoreSheetBatcher}. This is the case if this replica leads and the
     * input updates the scores of a wish that already has scores. The first scores of a version bypass the batcher, so
     * that its deployment is not delayed.
     */
    private boolean isRescored(LeadInput input) {
        return input instanceof LeadInput.SheetRead read
                && core.phase() == Phase.Leading
                && core.view().hasSheet(read.sheet().application(), read.sheet().generation());
    }

    private void onKeys(@Nullable Keyring keys) {
        if (keys != null) {
            reconciler.onKeys(keys);
        }
        dispatch(now(), new LeadInput.KeysRead(keys == null ? Set.of() : Set.copyOf(keys.keyIds())));
    }

    private void dispatch(InputArrival arrived, LeadInput received) {
        LeadInput input = heartbeats.complete(received);
        InputArrival arrival =
                arrived.nanos() >= lastNanos ? arrived : new InputArrival(lastNanos, arrived.at(), arrived.trace());
        lastNanos = arrival.nanos();
        if (input instanceof LeadInput.TermGranted granted) {
            epoch = granted.epoch();
            nextOffsetRequestAt = arrival.nanos();
            adapters.log().beginTerm(epoch);
        } else if (input instanceof LeadInput.WishRead read) {
            reconciler.onWish(read.wish());
            sentSecrets.onWish(
                    read.wish(),
                    core.decisionLog().decision(read.wish().application()).orElse(null));
        } else if (input instanceof LeadInput.RegistrationRead read) {
            sender.onRegistration(read);
        } else if (input instanceof LeadInput.BaselineRead read) {
            reconciler.onBaseline(read.application(), read.baseline());
        } else if (input instanceof LeadInput.ReportRead read && read.report().heartbeat() != null) {
            reconciler.onAgentKey(read.cluster(), read.report().heartbeat().publicKey());
        }
        LinkInputForwarder.forward(input, links);
        metrics.before(arrival, input);
        List<LeadEffect> effects =
                input instanceof LeadInput.DecisionRead read ? fold(arrival, read) : core.handle(arrival, input);
        metrics.after(arrival, input);
        effects.forEach(this::execute);
    }

    /**
     * Applies a record of the topic {@code decisions} to {@link LeadCore}. The core may ignore the record, for example
     * if a former lead wrote it. Otherwise the decision is also passed to the reconcilers, which derive the records to
     * send to the clusters.
     */
    private List<LeadEffect> fold(InputArrival arrival, LeadInput.DecisionRead read) {
        Decision decision = read.decision();
        AppKey application = decision.application();
        Decision before = application == null
                ? null
                : core.decisionLog().decision(application).orElse(null);
        Stamp last = core.decisionLog().last();
        sentSecrets.onDecision(read.offset(), decision);
        List<LeadEffect> effects = core.handle(arrival, read);
        if (application != null && !core.decisionLog().last().equals(last)) {
            reconciler.onDecision(decision, arrival.trace());
            links.onDecision(decision);
            quotas.onDecision(decision);
            metrics.decided(before, decision);
        }
        return effects;
    }

    /**
     * Records a span for a decision that is part of a trace. Returns the trace context to write into the decision's
     * record.
     */
    private @Nullable String span(LeadEffect.Append append) {
        DecisionTrigger trigger = append.decision().trigger();
        if (append.trace() == null || trigger == null) {
            return append.trace();
        }
        return Traces.span(
                "decide",
                append.trace(),
                roundBegun,
                Map.of("application", String.valueOf(append.decision().application()), "cause", trigger.type()));
    }

    private void execute(LeadEffect effect) {
        switch (effect) {
            case LeadEffect.Append append -> adapters.log().append(append.decision(), span(append));
            case LeadEffect.EndTerm end -> endTerm(end);
            case LeadEffect.Trim trim -> {
                sentSecrets.onTrim();
                adapters.log().trim(trim.before());
            }
            case LeadEffect.WriteBaseline write -> adapters.baselines().write(write);
            case LeadEffect.ReadReports read ->
                adapters.inputs().readToEnd(epoch, new LeadInput.ReportsReadTo(read.cluster(), read.askedNanos()));
            case LeadEffect.RequestRescore rescoreRequest -> adapters.outbox().rescore(rescoreRequest.rescore());
            case LeadEffect.EmitEvent emit -> {
                adapters.outbox().event(emit.event());
                metrics.countEvent(emit.event());
            }
            case LeadEffect.WakeAt wake -> wakeAt = wake.nanos();
        }
    }

    private void endTerm(LeadEffect.EndTerm end) {
        LOG.info("The term ended. epoch={} reason={} detail={}", epoch, end.reason(), end.detail());
        adapters.log().endTerm();
        adapters.inputs().endTerm();
        adapters.lease().giveUp(epoch, Duration.ofNanos(end.backOffNanos()));
        epoch = -1;
    }

    private void afterDrained(long now) {
        if (core.phase() == Phase.Folding && caughtUpFor != epoch) {
            caughtUpFor = epoch;
            LOG.info("The barrier is effective. epoch={}", epoch);
            adapters.inputs().catchUp(epoch);
        } else if (core.phase() == Phase.Leading && leadingFor != epoch) {
            leadingFor = epoch;
            LOG.info("This replica leads. epoch={}", epoch);
        }
        if (epoch >= 0 && now - nextOffsetRequestAt >= 0) {
            nextOffsetRequestAt = now + offsetRequestInterval;
            adapters.log().requestLogOffsets(core.decisionLog().nextOffset());
        }
        // a new leader sends only once it has read the topic clusters to its end, where a revocation may stand
        boolean maySend = core.maySend(now) && core.phase() == Phase.Leading;
        sender.sendPending(maySend, now);
        if (maySend) {
            sentSecrets.next(now).forEach(adapters.sentSecrets()::write);
        }
        lastRound = now;
        if (hot) {
            metrics.update(now);
        }
        if (core.decisionLog().nextOffset() >= foldTarget) {
            folded.complete(true);
        }
    }

    private InputArrival now() {
        return InputArrival.untraced(System.nanoTime(), Instant.now());
    }
}
