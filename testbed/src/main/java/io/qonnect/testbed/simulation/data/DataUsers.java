package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pause;
import io.qonnect.testbed.simulation.Dice;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The users and operators of a run. They cause moves, interrupt them, and now and then give data up. */
final class DataUsers {
    /** The actions of the users. */
    enum Action {
        Drain(8),
        Uncordon(7),
        Exclude(4),
        ChangeTier(2),
        MoveByHand(4),
        ChangePrice(3),
        NewImage(2),
        Scale(4),
        ToggleData(3),
        Pause(1),
        Resume(3),
        DeleteOrCreate(1),
        Forget(1),
        WriteToOldClaim(2);

        private final int weight;

        Action(int weight) {
            this.weight = weight;
        }

        String path() {
            return "user action " + this;
        }
    }

    private static final List<Action> ACTIONS = Arrays.stream(Action.values())
            .flatMap(action -> Stream.generate(() -> action).limit(action.weight))
            .toList();

    /** The tick in which a first move is caused, so that few runs have none. */
    private static final int FIRST_CAUSE_TICK = 10;

    private static final List<Action> CAUSES = List.of(Action.Drain, Action.Drain, Action.Exclude, Action.MoveByHand);

    private final SimFederation federation;
    private final SimWorld world;
    private final Dice dice;
    private final double rate;

    DataUsers(SimFederation federation) {
        this.federation = federation;
        this.world = federation.world;
        this.dice = world.dice;
        this.rate = dice.oneOf(List.of(0.08, 0.12, 0.16)) / (world.breaksStarts ? 3 : 1);
    }

    void act() {
        for (SimApplication application : federation.applications) {
            if (!application.exists && dice.chance(0.2)) {
                create(application);
            }
        }
        SimApplication application = dice.oneOf(federation.applications);
        if (world.tick == FIRST_CAUSE_TICK && application.exists) {
            act(
                    world.hasManyEarlierLeads ? Action.Exclude : dice.oneOf(CAUSES),
                    application,
                    dice.oneOf(List.copyOf(application.components.values())));
        }
        if (world.writesToOldClaims) {
            application.ledgers.values().forEach(ledger -> ledger.sites().forEach(this::writeToOldClaim));
        }
        boolean stopped = federation.decision(application).stream()
                .flatMap(decision -> decision.data().values().stream())
                .anyMatch(
                        status -> status.transfer() != null && status.transfer().stoppedAt() != null);
        if (application.exists && dice.chance(stopped ? rate * 1.5 : rate)) {
            act(dice.oneOf(ACTIONS), application, dice.oneOf(List.copyOf(application.components.values())));
        }
    }

    private void act(Action action, SimApplication application, ComponentVersion component) {
        SimDataMember any = dice.oneOf(federation.clusters);
        String homeName = application.ledger(component.name()).home();
        SimDataMember cluster = homeName != null && dice.chance(0.75) ? federation.cluster(homeName) : any;
        world.note(action.path(), application.key.component(component.name()) + ", " + cluster.name);
        switch (action) {
            case Drain -> federation.register(cluster, cluster.registration.asDraining());
            case Uncordon ->
                federation.clusters.stream().filter(one -> dice.chance(0.7)).forEach(this::uncordon);
            case Exclude -> publish(application, component.placed(null, cluster.name, null));
            case ChangeTier ->
                publish(application, component.placed(dice.oneOf(List.of(Tier.cloud, Tier.fog)), null, null));
            case MoveByHand -> publish(application, component.placed(null, null, any.name));
            case ChangePrice -> federation.clusters.forEach(SimDataMember::changePrice);
            case NewImage -> {
                application.image++;
                publish(application, component);
            }
            case Scale -> publish(application, component.withReplicas(dice.between(1, 3)));
            case ToggleData ->
                publish(
                        application,
                        component.withData(
                                component.data() == null || dice.chance(0.4)
                                        ? ComponentVersion.drawData(component.name(), dice)
                                        : null));
            case Pause -> federation.pause(application, true);
            case Resume -> {
                federation.pause(application, false);
                federation.resume(application);
            }
            case DeleteOrCreate -> delete(application);
            case Forget -> forget(dice.oneOf(List.of(cluster, any)));
            case WriteToOldClaim -> application.ledger(component.name()).sites().forEach(this::writeToOldClaim);
        }
    }

    void uncordon(SimDataMember cluster) {
        if (cluster.registration.closed() && !cluster.registration.forgotten()) {
            federation.register(cluster, cluster.registration.asOpen());
        }
    }

    /** Creates an application. Only a component with {@code data} that has left nothing behind must keep its first write. */
    void create(SimApplication application) {
        application.exists = true;
        for (ComponentVersion component : application.components.values()) {
            WriteLedger ledger = application.ledger(component.name());
            boolean clean =
                    federation.decision(application).map(Decision::isLast).orElse(true)
                            && ledger.sites().stream().allMatch(site -> site.volumes.isEmpty() && site.hasCaughtUp());
            if (clean && component.data() != null) {
                ledger.restartFrom(null);
            } else {
                ledger.giveUp();
            }
        }
        world.log(application.key + " is created" + (application.exclusive ? ", Strict: " : ": ")
                + application.components.values());
        federation.publish(application);
    }

    void publish(SimApplication application, ComponentVersion next) {
        application.components.put(next.name(), next);
        WriteLedger ledger = application.ledger(next.name());
        // without data, a component starts empty elsewhere if it excludes its home or has not served yet
        if (next.data() == null
                && (ledger.home() == null
                        || (next.excluded() != null && isHome(application, next.name(), next.excluded())))) {
            ledger.giveUp();
        }
        if (disownsHome(application, next)) {
            ledger.giveUp();
        }
        world.log(application.key + " has " + next);
        federation.publish(application);
    }

    private boolean isHome(SimApplication application, String component, String cluster) {
        return cluster.equals(application.ledger(component).home())
                || federation
                        .decision(application)
                        .filter(decision -> cluster.equals(decision.homes().get(component)))
                        .isPresent();
    }

    /** Whether a version answers that an undeclared copy is not the user's own. A copy that reports its data stays the home all the same. */
    private boolean disownsHome(SimApplication application, ComponentVersion next) {
        WriteLedger ledger = application.ledger(next.name());
        String home = ledger.home();
        return home != null
                && home.equals(next.excluded())
                && federation.decision(application).stream()
                        .flatMap(decision -> decision.undeclared().stream())
                        .anyMatch(copy -> copy.component().equals(next.name())
                                && copy.cluster().equals(home))
                && ledger.sites().stream().noneMatch(site -> site.cluster.name.equals(home) && site.record != null);
    }

    private void delete(SimApplication application) {
        application.exists = false;
        application.ledgers.values().forEach(WriteLedger::giveUp);
        federation.delete(application);
    }

    /** Destroys one cluster of the run, and says that it is gone for good. */
    private void forget(SimDataMember cluster) {
        if (federation.clusters.stream().anyMatch(one -> one.registration.forgotten())) {
            return;
        }
        for (SimApplication application : federation.applications) {
            application.ledgers.forEach((component, ledger) -> {
                if (isHome(application, component, cluster.name)) {
                    ledger.giveUp();
                }
            });
        }
        world.log(cluster.name + " is gone for good");
        cluster.destroy();
        federation.register(cluster, cluster.registration);
    }

    /** Writes to a claim that a move has left behind, as somebody may who looks for an old file. */
    private void writeToOldClaim(SimComponent site) {
        for (SimVolume volume : site.volumes.values()) {
            if (site.isIdle()
                    && volume.overtaken
                    && !volume.unsaved
                    && !volume.content.torn()
                    && !volume.deleting
                    && volume.mark != null
                    && volume.mark.checksum() != null) {
                world.log("somebody writes to " + volume.name + " of " + site);
                volume.content = volume.content.plus(world.nextNumber());
                volume.unsaved = true;
            }
        }
    }
}
