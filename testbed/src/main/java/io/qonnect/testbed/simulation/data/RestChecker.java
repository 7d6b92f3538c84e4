package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import java.util.List;
import java.util.Optional;

/** Says what keeps a federation from being where its users want it. */
final class RestChecker {
    private final SimFederation federation;

    RestChecker(SimFederation federation) {
        this.federation = federation;
    }

    /** Counts the writes of each component again that has come to rest after its data was given up. */
    void endGivingUp() {
        for (SimApplication application : federation.applications) {
            for (ComponentVersion component : application.components.values()) {
                WriteLedger ledger = application.ledger(component.name());
                if (ledger.isGivenUp() && application.exists && federation.hasPresentLead()) {
                    server(application, component.name())
                            .filter(site -> component.data() != null || !site.cluster.name.equals(component.excluded()))
                            .filter(site -> site.volumes.values().stream().noneMatch(volume -> volume.content.torn()))
                            // the claims of a deleted application may outlast its next publication
                            .filter(site -> site.volumes.values().stream()
                                    .noneMatch(volume -> volume.deleting && volume.mistake == null))
                            .filter(site -> federation
                                    .decision(application)
                                    .filter(decision -> !decision.deleted()
                                            && site.cluster.name.equals(
                                                    decision.homes().get(component.name())))
                                    .isPresent())
                            .ifPresent(ledger::restartFrom);
                }
            }
        }
    }

    /** Returns the cluster in which a component serves, if it has pods nowhere else and all agents have followed. */
    private Optional<SimComponent> server(SimApplication application, String component) {
        List<SimComponent> sites = application.ledger(component).sites().stream()
                .filter(site ->
                        !federation.cluster(site.cluster.name).registration.forgotten())
                .toList();
        List<SimComponent> running =
                sites.stream().filter(site -> !site.pods.isGone()).toList();
        List<Copy> copies = federation.decision(application).stream()
                .flatMap(decision -> decision.copiesOf(component).stream())
                .filter(copy -> copy.state().runs())
                .toList();
        return running.size() == 1 && copies.size() == 1 && sites.stream().allMatch(SimComponent::hasCaughtUp)
                ? Optional.of(running.get(0))
                        .filter(site -> site.pods.isAvailable()
                                && copies.get(0).state() == CopyState.Serving
                                && copies.get(0).cluster().equals(site.cluster.name))
                : Optional.empty();
    }

    /** Returns the first thing that is not as it should be in the end; empty = all is. */
    Optional<String> problem() {
        for (SimApplication application : federation.applications) {
            for (ComponentVersion component : application.components.values()) {
                Optional<String> problem = problem(application, component);
                if (problem.isPresent()) {
                    return problem.map(text -> application.key.component(component.name()) + " " + text + ". "
                            + federation
                                    .decision(application)
                                    .map(DecisionDescriber::describe)
                                    .orElse(""));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> problem(SimApplication application, ComponentVersion component) {
        WriteLedger ledger = application.ledger(component.name());
        List<SimDataMember> fitting =
                federation.clusters.stream().filter(component::fits).toList();
        SimComponent server = server(application, component.name()).orElse(null);
        if (server == null) {
            // without data, a stopped component waits for a home that is closed to it
            boolean mayWait = (ledger.home() == null || ledger.isGivenUp())
                    ? fitting.isEmpty() || (component.data() == null && !fitsHomeOfDecision(application, component))
                    : component.data() == null && !component.fits(federation.cluster(ledger.home()));
            return mayWait ? Optional.empty() : Optional.of("does not serve in exactly one cluster");
        } else if (component.data() == null) {
            return Optional.empty();
        } else if (!component.mayStayIn(federation.cluster(server.cluster.name)) && !fitting.isEmpty()) {
            return Optional.of("has not left " + server.cluster.name);
        } else if (!server.cluster.name.equals(component.movedTo())
                && fitting.stream().anyMatch(cluster -> cluster.name.equals(component.movedTo()))) {
            return Optional.of("has not moved to " + component.movedTo());
        } else if (!server.pods.mentions("main:" + application.image) || server.pods.ready() != component.replicas()) {
            return Optional.of("does not run its newest version");
        }
        return unservedCaller(application, server).or(() -> leftover(application, server));
    }

    private boolean fitsHomeOfDecision(SimApplication application, ComponentVersion component) {
        return federation
                .decision(application)
                .map(decision -> decision.homes().get(component.name()))
                .map(home -> component.fits(federation.cluster(home)))
                .orElse(true);
    }

    private Optional<String> unservedCaller(SimApplication application, SimComponent server) {
        return Optional.of(server)
                .filter(called ->
                        application.hasCaller && called.key.component().equals(SimApplication.CALLED))
                .flatMap(called -> server(application, SimApplication.CALLER))
                .filter(caller -> caller.cluster != server.cluster
                        && !caller.pods.mentions(
                                federation.cluster(server.cluster.name).address()))
                .map(caller -> "is not the one that " + caller + " calls");
    }

    private Optional<String> leftover(SimApplication application, SimComponent server) {
        DataStatus status = federation
                .decision(application)
                .map(decision -> decision.data().get(server.key.component()))
                .orElse(DataStatus.NONE);
        // a copy that somebody has written to stays, and so do the others beside it
        List<SimComponent> others = server.ledger.sites().stream()
                .filter(site -> site != server && site.volumes.values().stream().noneMatch(volume -> volume.unsaved))
                .toList();
        boolean awaitsDeletion = status.leftovers().stream()
                .anyMatch(left -> left.cluster() == null
                        || server.cluster.name.equals(left.cluster())
                        || others.stream().anyMatch(site -> site.cluster.name.equals(left.cluster())));
        if (status.stay() == 0 || status.transfer() != null || awaitsDeletion) {
            return Optional.of("has not finished: " + status);
        }
        return others.stream()
                .filter(site -> !site.jobs.isEmpty()
                        || site.volumes.values().stream().anyMatch(volume -> volume.mark != null && !volume.abandoned))
                .findFirst()
                .map(site -> "has left copies or Jobs in " + site.cluster.name);
    }
}
