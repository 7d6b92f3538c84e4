package io.qonnect.agent.link;

import io.qonnect.agent.loop.AgentTaskExecutor;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.RunnerUp;
import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the probes that a {@link RunnerUpSwitch} asks for, and passes on the links that it chooses. The lead's links go
 * through this class first, so that every later stage, and the repair of drift, knows only the routes in use. Used only in the
 * event loop's thread, which never waits for Kafka.
 */
public final class RunnerUpProber {
    private static final Logger LOG = LoggerFactory.getLogger(RunnerUpProber.class);
    private static final long TICK_MILLIS = 1_000;

    /** The checks by which the prober learns whether providers answer. */
    public interface Providers {
        /** Returns whether a peer answers. Blocks, for less than a second if the peer is silent. */
        boolean answers(ProbePeers.Peer peer);

        /** Returns whether a Service has a ready pod in this cluster. Called in the event loop's thread. */
        boolean hasReadyPod(AppKey application, String service);
    }

    /** Receives the figures for the agent's metrics. */
    public interface Meter {
        void countSwitch();

        void setRunnersUpInUse(int count);
    }

    private final AgentTaskExecutor taskExecutor;
    private final Executor blocking;
    private final Providers providers;
    private final Meter meter;
    private final Consumer<Links> apply;
    private final RunnerUpSwitch routes;
    private final Map<String, ProbePeers.Peer> peers = new HashMap<>();
    private boolean ticking;

    /**
     * Creates the prober for the agent of a cluster.
     *
     * @param blocking runs the probes of other clusters
     * @param apply receives the links to apply
     */
    public RunnerUpProber(
            String cluster,
            AgentTaskExecutor taskExecutor,
            Executor blocking,
            Providers providers,
            Meter meter,
            Consumer<Links> apply) {
        this.taskExecutor = taskExecutor;
        this.blocking = blocking;
        this.providers = providers;
        this.meter = meter;
        this.apply = apply;
        this.routes = new RunnerUpSwitch(cluster, this::onSwitch);
    }

    /** Passes the lead's links on, and starts probing if they have a runner-up. */
    public void accept(Links links) {
        apply.accept(routes.accept(links));
        meter.setRunnersUpInUse(routes.switchedCount());
        if (!ticking && !routes.isIdle()) {
            ticking = true;
            taskExecutor.later(TICK_MILLIS, this::tick);
        }
    }

    /** Replaces the addresses at which the agents of other clusters answer. */
    public void setPeers(List<ProbePeers.Peer> agents) {
        peers.clear();
        agents.forEach(peer -> peers.put(peer.cluster(), peer));
    }

    private void tick() {
        ticking = !routes.isIdle();
        if (ticking) {
            taskExecutor.later(TICK_MILLIS, this::tick);
        }
        routes.tick().forEach(this::run);
    }

    private void run(RunnerUpSwitch.Probe probe) {
        RunnerUpSwitch.LocalService local = probe.local();
        ProbePeers.Peer peer = peers.get(probe.cluster());
        if (local != null) {
            record(probe, outcome(providers.hasReadyPod(local.application(), local.name())));
        } else if (peer == null) {
            record(probe, RunnerUpSwitch.Outcome.NO_ADDRESS);
        } else {
            blocking.execute(() -> {
                boolean answered = providers.answers(peer);
                taskExecutor.runInLoop(() -> record(probe, outcome(answered)));
            });
        }
    }

    private static RunnerUpSwitch.Outcome outcome(boolean answered) {
        return answered ? RunnerUpSwitch.Outcome.ANSWERED : RunnerUpSwitch.Outcome.MISSED;
    }

    private void record(RunnerUpSwitch.Probe probe, RunnerUpSwitch.Outcome outcome) {
        routes.record(probe, outcome).forEach(apply);
        meter.setRunnersUpInUse(routes.switchedCount());
    }

    private void onSwitch(AppKey application, RunnerUp runnerUp, boolean inUse) {
        String others = String.join(",", runnerUp.clusters());
        if (inUse) {
            meter.countSwitch();
            LOG.warn(
                    "calls go to the runner-up, because the planned cluster does not answer application={} service={} planned={} runnerUp={}",
                    application,
                    runnerUp.service(),
                    runnerUp.insteadOf(),
                    others);
        } else {
            LOG.info(
                    "calls go to the planned cluster application={} service={} planned={} runnerUp={}",
                    application,
                    runnerUp.service(),
                    runnerUp.insteadOf(),
                    others);
        }
    }
}
