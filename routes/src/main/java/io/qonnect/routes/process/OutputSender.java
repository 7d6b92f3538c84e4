package io.qonnect.routes.process;

import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.LeadOutputRecord;
import io.qonnect.planner.output.LinkReconciler;
import io.qonnect.planner.output.NetworkingOutputRecord;
import io.qonnect.planner.output.OutputReconciler;
import io.qonnect.planner.output.QuotaOutputRecord;
import io.qonnect.planner.output.QuotaPolicyReconciler;
import io.qonnect.planner.output.RevocationGate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sends outgoing records in batches, with a few batches in flight at a time. If one command topic accepts no records,
 * the whole batch fails after some seconds. Each cluster of a failed batch is then isolated: its records are sent in
 * batches of their own, one batch at a time. The isolation ends when such a batch succeeds. Used only by the main
 * loop's thread.
 */
final class OutputSender {
    /** Maximum number of records in a batch. */
    private static final int MAX_BATCH_SIZE = 500;

    /**
     * Maximum number of record keys for which a standby compares the decisions with the output topics in one iteration
     * of the main loop. A standby sends nothing, but comparing in advance leaves less to do when it becomes the lead.
     */
    private static final int STANDBY_CHECKS = 200;

    /** Maximum number of batches in flight. */
    private static final int MAX_BATCHES_IN_FLIGHT = 8;

    /** Pause after a failed batch: 100 ms. */
    private static final long PAUSE_NANOS = 100_000_000L;

    private final OutputReconciler reconciler;
    private final LinkReconciler links;
    private final QuotaPolicyReconciler quotas;
    private final LeadLoopAdapters.Output output;
    private final RevocationGate revocations = new RevocationGate();
    private final Set<String> clusters = new HashSet<>();

    /**
     * Commands that are held back, by cluster. Either the cluster has no command topic yet, or it is isolated after a
     * failure and its previous batch is still in flight.
     */
    private final Map<String, List<LeadOutputRecord>> waiting = new HashMap<>();

    /**
     * Clusters that had records in a failed batch. Each of these clusters is isolated: its records are sent in batches
     * of their own.
     */
    private final Set<String> isolatedClusters = new HashSet<>();

    /**
     * The batch of its own that an isolated cluster has in flight. Shared batches that were sent before the isolation
     * may be in flight too, even with equal records.
     */
    private final Map<String, List<LeadOutputRecord>> separateInFlight = new HashMap<>();

    private int listsInFlight;
    private boolean sending;
    private long notBefore = Long.MIN_VALUE;

    OutputSender(
            OutputReconciler reconciler,
            LinkReconciler links,
            QuotaPolicyReconciler quotas,
            LeadLoopAdapters.Output output) {
        this.quotas = quotas;
        this.links = links;
        this.reconciler = reconciler;
        this.output = output;
    }

    void topics(Set<String> known, Set<String> withNewTopic) {
        clusters.clear();
        clusters.addAll(known);
        withNewTopic.forEach(reconciler::onCommandTopic);
        withNewTopic.forEach(links::onCommandTopic);
        withNewTopic.forEach(quotas::onCommandTopic);
        known.forEach(this::release);
    }

    /** Stops the records for a cluster that is revoked, and has them sent once it no longer is. */
    void onRegistration(LeadInput.RegistrationRead read) {
        revocations.onRegistration(read.cluster(), read.registration()).forEach(this::failed);
    }

    private void release(String cluster) {
        List<LeadOutputRecord> buffered = waiting.remove(cluster);
        if (buffered != null) {
            buffered.forEach(this::failed);
        }
    }

    private void failed(LeadOutputRecord record) {
        switch (record) {
            case NetworkingOutputRecord link -> links.onSendFailed(link);
            case QuotaOutputRecord policy -> quotas.onSendFailed(policy);
            case ComponentOutputRecord outgoing -> reconciler.onSendFailed(outgoing);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a result carries the same list object that was sent
    void onSendResult(LeadLoopMessage.SendResult sendResult, long now) {
        String cluster = sendResult.list().get(0).cluster();
        boolean failed = sendResult.failure() != null;
        if (cluster != null && separateInFlight.get(cluster) == sendResult.list()) {
            separateInFlight.remove(cluster);
            if (!failed) {
                isolatedClusters.remove(cluster);
            }
            release(cluster);
        } else {
            listsInFlight--;
            if (failed) {
                sendResult.list().stream()
                        .flatMap(outgoing -> Stream.ofNullable(outgoing.cluster()))
                        .forEach(isolatedClusters::add);
            }
        }
        if (failed) {
            sendResult.list().forEach(this::failed);
            notBefore = now + PAUSE_NANOS;
        }
    }

    void sendPending(boolean may, long now) {
        if (!may) {
            if (sending) {
                sending = false;
                waiting.clear();
                reconciler.reset();
                links.reset();
                quotas.reset();
            }
            reconciler.checkDirty(STANDBY_CHECKS);
            return;
        }
        sending = true;
        while (now >= notBefore && listsInFlight < MAX_BATCHES_IN_FLIGHT) {
            // Send the records that connect Services across clusters before the commands that start workloads, so that
            // a starting pod finds the Services that it calls.
            List<LeadOutputRecord> next = new ArrayList<>(links.next(MAX_BATCH_SIZE));
            // the policy of a quota precedes the commands too, so that the quota counts the first pod
            next.addAll(quotas.next());
            next.addAll(reconciler.next(MAX_BATCH_SIZE));
            if (next.isEmpty()) {
                return;
            }
            send(revocations.admit(next));
        }
    }

    private void send(List<LeadOutputRecord> next) {
        List<LeadOutputRecord> list = new ArrayList<>(next.size());
        Map<String, List<LeadOutputRecord>> alone = new TreeMap<>();
        for (LeadOutputRecord outgoing : next) {
            String cluster = outgoing.cluster();
            if (cluster == null || (clusters.contains(cluster) && !isolatedClusters.contains(cluster))) {
                list.add(outgoing);
            } else if (clusters.contains(cluster) && !separateInFlight.containsKey(cluster)) {
                alone.computeIfAbsent(cluster, c -> new ArrayList<>()).add(outgoing);
            } else {
                waiting.computeIfAbsent(cluster, c -> new ArrayList<>()).add(outgoing);
            }
        }
        if (!list.isEmpty()) {
            listsInFlight++;
            output.send(list);
        }
        alone.forEach((cluster, commands) -> {
            separateInFlight.put(cluster, commands);
            output.send(commands);
        });
    }

    /** Returns when {@link #sendPending} must be called again at the latest, even if no item arrives. */
    long wakeAt(long now) {
        if (sending && now < notBefore) {
            return notBefore;
        }
        boolean more = sending
                ? listsInFlight < MAX_BATCHES_IN_FLIGHT
                        && (reconciler.hasPendingWork() || links.hasPendingWork() || quotas.hasPendingWork())
                : reconciler.hasDirtyKeys();
        return more ? now : Long.MAX_VALUE;
    }
}
