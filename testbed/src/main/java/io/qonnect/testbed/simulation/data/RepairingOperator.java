package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** The operator after the faults, who does what QONNECT's messages ask for, and nothing else. */
final class RepairingOperator {
    static final String RESUMED = "the operator had to resume";
    static final String ALLOWED_HOME = "the operator had to allow a home again";
    static final String RESCUED_CLAIM = "the operator had to rescue a claim that was being deleted";
    static final String ACCEPTED_LOSS = "the operator had to start a component without a deleted claim";
    static final String DELETED_CLAIM = "the operator had to delete a claim";

    /** The longest wait for the next attempt that the operator sits out. */
    private static final Duration PATIENCE = Duration.ofSeconds(70);

    private final SimFederation federation;
    private final DataUsers users;
    private final SimWorld world;

    RepairingOperator(SimFederation federation, DataUsers users) {
        this.users = users;
        this.federation = federation;
        this.world = federation.world;
    }

    void act() {
        for (SimApplication application : federation.applications) {
            federation.decision(application).ifPresent(decision -> act(application, decision));
        }
    }

    private void act(SimApplication application, Decision decision) {
        if (decision.pause() != null) {
            federation.pause(application, false);
        }
        for (String component : List.copyOf(application.components.keySet())) {
            DataStatus status = decision.data().getOrDefault(component, DataStatus.NONE);
            WriteLedger ledger = application.ledger(component);
            for (SimComponent site : ledger.sites()) {
                deleteClaimsIfAsked(ledger, site, status);
                rescueClaims(site);
                acceptLossIfAsked(application, site);
            }
            PendingComponent pending = decision.pending(component);
            if ((federation.hasForgottenStays || hasEmptyHomeWithoutStay(ledger, status))
                    && pending != null
                    && pending.has(PendingReason.SECRETS_WITHHELD)) {
                // no decision says that the data is there, and a report clears no cluster for Secrets
                world.note(ALLOWED_HOME, application.key.component(component));
                users.publish(
                        application,
                        Objects.requireNonNull(application.components.get(component))
                                .placed(null, null, null));
            }
            Instant retryAt = status.retryAt();
            if (status.hasGivenUp()
                    || status.failures().stream().anyMatch(failure -> failure.step() == Transfer.Step.Start)
                    || (retryAt != null && retryAt.isAfter(world.now().plus(PATIENCE)))
                    || decision.pending().stream().anyMatch(RepairingOperator::asksForResume)) {
                world.note(RESUMED, application.key);
                federation.resume(application);
            }
        }
    }

    /** Whether a lead of an earlier release has dropped the stay of a home whose claims a user has all deleted. */
    private static boolean hasEmptyHomeWithoutStay(WriteLedger ledger, DataStatus status) {
        return status.stay() == 0
                && ledger.sites().stream()
                        .anyMatch(site -> site.cluster.name.equals(ledger.home()) && site.volumes.isEmpty());
    }

    /** Binds the volume of each claim that is being deleted by mistake to a new claim. */
    private void rescueClaims(SimComponent site) {
        for (SimVolume doomed : List.copyOf(site.volumes.values())) {
            if (doomed.mistake != null && site.pods.protects(doomed.name)) {
                world.note(RESCUED_CLAIM, doomed.name + " of " + site);
                site.volumes.remove(doomed.name);
                SimVolume rescued = site.ensureVolume(doomed.name);
                rescued.bound = true;
                rescued.content = doomed.content;
                rescued.unsaved = true;
            }
        }
    }

    private void acceptLossIfAsked(SimApplication application, SimComponent site) {
        String refusal = site.refusal();
        ComponentVersion version = Objects.requireNonNull(application.components.get(site.key.component()));
        if (refusal != null && refusal.contains("was deleted during a move") && version.data() != null) {
            world.note(ACCEPTED_LOSS, site);
            site.ledger.giveUp();
            users.publish(application, version.placed(null, null, null).withData(null));
        }
    }

    private static boolean asksForResume(PendingComponent pending) {
        return pending.has(PendingReason.REPEATEDLY_FAILED) || pending.message().contains("resume");
    }

    /** Deletes the old claims that keep a move from its destination, or a component from a start without data. */
    private void deleteClaimsIfAsked(WriteLedger ledger, SimComponent site, DataStatus status) {
        String refusal = site.refusal();
        for (SimVolume volume : site.volumes.values()) {
            String named = "the PVC " + volume.name + " ";
            boolean blocksStart = ledger.isGivenUp() && refusal != null && refusal.contains(named);
            boolean blocksMove = (volume.unsaved || volume.abandoned)
                    && !site.cluster.name.equals(ledger.home())
                    && status.failures().stream()
                            .anyMatch(failure -> failure.destination().equals(site.cluster.name)
                                    && failure.message().contains(named));
            if (!volume.deleting && (blocksStart || blocksMove)) {
                world.note(DELETED_CLAIM, volume.name + " of " + site);
                volume.deleting = true;
                site.pods.evictWaiting(volume.name);
            }
        }
    }
}
