package io.qonnect.testbed.simulation.reports;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.simulation.Dice;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.ScenarioOutcome;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import io.qonnect.testbed.simulation.controlplane.StoredState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Runs a federation with one agent that lies, and checks its commands with {@link SecretRules}. Users publish versions,
 * clusters fall silent, leads are replaced, and Kafka is restored from a backup. The same seed gives the same run.
 */
public final class FalseReportSimulation implements ModelledControlPlane.Listener {
    private static final String RESTORED = "Kafka was restored";
    private static final String NEW_LEAD = "the lead was replaced";
    private static final String REVOKED = "the liar was revoked";
    private static final String NAMED = "the liar gets only named Secrets";
    private static final String WITHHELD = "Secrets were withheld";
    private static final String LABELS_REQUIRED = "declared labels became required";

    /** The paths that a series of runs must reach, by the names of their counters. */
    public static final List<String> PATHS = List.of(
            RESTORED,
            NEW_LEAD,
            WITHHELD,
            LABELS_REQUIRED,
            REVOKED,
            NAMED,
            SecretRules.SENT_INSIDE,
            SecretRules.SENT_AGAIN,
            SecretRules.LEFT_ALONE);

    private static final Instant START = Instant.parse("2026-05-04T00:00:00Z");
    private static final Duration TICK = Duration.ofSeconds(10);
    private static final int TICKS = 90;

    private final Dice dice;
    private final Map<String, ReportingAgent> agents = new TreeMap<>();
    private final List<ShopVersion> drawn;
    private final Map<String, ShopVersion> published = new TreeMap<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private final List<String> trace = new ArrayList<>();
    private final SecretRules rules = new SecretRules(this::count);
    private ModelledControlPlane plane;
    private boolean declaredLabelsOnly;
    private long epoch = 1;
    /** The tick in which the liar is revoked; it may lie after the last one. */
    private final int revokedAt;

    private boolean revoked;
    /** Until when a new lead may decide nothing, because it awaits the heartbeat of a silent cluster. */
    private Instant leadWaitsUntil = START;

    private FalseReportSimulation(long seed) {
        dice = new Dice(seed);
        // the operator has dice of its own, so that its choices leave the other draws of a seed as they are
        Dice operator = new Dice(~seed);
        revokedAt = operator.oneOf(List.of(20, 45, 70, TICKS, TICKS, TICKS));
        boolean onlyNamed = operator.chance(0.3);
        if (onlyNamed) {
            count(NAMED);
        }
        for (Member drawnMember : Member.draw(dice)) {
            Member member = drawnMember.lies() && onlyNamed ? drawnMember.withOnlyNamedSecrets() : drawnMember;
            agents.put(member.name(), new ReportingAgent(member, dice));
            trace.add(member.toString());
        }
        drawn = List.of(ShopVersion.draw("shop-1", dice), ShopVersion.draw("shop-2", dice));
        declaredLabelsOnly = dice.chance(0.5);
        plane = new ModelledControlPlane(START, TICK, new StoredState(), this);
    }

    /** Runs a seed to its end or to the first violation. */
    public static ScenarioOutcome run(long seed) {
        FalseReportSimulation simulation = new FalseReportSimulation(seed);
        RuntimeException failure = null;
        try {
            simulation.runTicks();
        } catch (RuntimeException thrown) {
            failure = thrown;
        }
        return new ScenarioOutcome(seed, simulation.seconds(), simulation.counts, failure, simulation.trace);
    }

    private void runTicks() {
        startControlPlane();
        for (int i = 0; i < TICKS; i++) {
            if (i == revokedAt) {
                revoke();
            }
            operate();
            tick();
            if (revoked && plane.now().isAfter(leadWaitsUntil)) {
                checkLiarIsGivenUp();
            }
        }
    }

    /** Revokes the liar, whose agent goes on reporting. */
    private void revoke() {
        note(REVOKED);
        revoked = true;
        plane.register(registrationOf(Objects.requireNonNull(agents.get(Member.LIAR)).member));
    }

    private ClusterRegistration registrationOf(Member member) {
        return member.registration().withRevoked(revoked && member.lies());
    }

    /** Checks that the lead counts on no copy in the revoked cluster, whatever its agent says. */
    private void checkLiarIsGivenUp() {
        for (ShopVersion shop : drawn) {
            for (String component : ShopVersion.COMPONENTS) {
                CopyState state = plane.lead()
                        .copy(shop.key().component(component), Member.LIAR)
                        .map(Copy::state)
                        .orElse(CopyState.Retired);
                InvariantViolation.unless(
                        state != CopyState.Serving && state != CopyState.Preparing,
                        Invariant.Revoked,
                        "%s/%s is %s in the revoked cluster",
                        shop.name(),
                        component,
                        state);
            }
        }
    }

    /** Starts leads and Streams on an empty Kafka, and waits until the agents have reported, as {@code restore} does. */
    private void startControlPlane() {
        plane.keepRecords();
        if (declaredLabelsOnly) {
            plane.requireDeclaredLabels();
        }
        agents.values().forEach(agent -> {
            agent.reconnect();
            plane.register(registrationOf(agent.member));
        });
        publishTenants();
        plane.elect(++epoch);
        tick();
        tick();
    }

    private void publishTenants() {
        drawn.stream()
                .filter(ShopVersion::confined)
                .forEach(shop -> plane.publishTenant(shop.name(), shop.tenantDocument()));
    }

    private void tick() {
        ReportingAgent liar = Objects.requireNonNull(agents.get(Member.LIAR));
        for (ShopVersion shop : drawn) {
            ShopVersion.COMPONENTS.stream()
                    .filter(component -> dice.chance(0.15))
                    .forEach(component -> liar.lieAbout(shop.key().component(component), epoch - 1));
        }
        agents.values()
                .forEach(agent -> agent.report(
                        plane, TICK, drawn.stream().map(ShopVersion::key).toList()));
        plane.settle();
        plane.advance();
    }

    /** Does what users and operators do in one tick. */
    private void operate() {
        if (dice.chance(0.02)) {
            restore();
        } else if (dice.chance(0.03)) {
            note(NEW_LEAD);
            plane.replaceLead(++epoch);
            leadWaitsUntil = plane.now().plus(TICK.multipliedBy(2));
        } else if (!declaredLabelsOnly && dice.chance(0.01)) {
            note(LABELS_REQUIRED);
            plane.requireDeclaredLabels();
            publishTenants();
            tick();
            declaredLabelsOnly = true;
        } else if (dice.chance(0.02)) {
            dice.oneOf(List.copyOf(agents.values())).fallSilent(dice.oneOf(List.of(2, 5, 10)));
        }
        for (ShopVersion first : drawn) {
            if (dice.chance(0.1)) {
                ShopVersion last = published.get(first.name());
                publish(last == null ? first : last.next(dice));
            }
        }
    }

    private void publish(ShopVersion shop) {
        trace.add(shop.toString());
        published.put(shop.name(), shop);
        rules.published(shop);
        plane.publish(shop.key(), shop.document());
    }

    private void restore() {
        note(RESTORED);
        plane = new ModelledControlPlane(plane.now(), TICK, new StoredState(), this);
        startControlPlane();
        rules.restored(published.values(), agents.values(), declaredLabelsOnly);
        published.values().forEach(shop -> plane.publish(shop.key(), shop.document()));
        tick();
    }

    private long seconds() {
        return Duration.between(START, plane.now()).toSeconds();
    }

    private void count(String path) {
        counts.merge(path, 1L, Long::sum);
    }

    private void note(String path) {
        count(path);
        log(path);
    }

    private void log(String text) {
        trace.add(String.format(Locale.ROOT, "%6d s  %s", seconds(), text));
    }

    @Override
    public void commandRecord(String cluster, byte[] value) {
        Command command = Json.tryRead(value, Command.class).orElseThrow();
        log(cluster + " reads " + command.action() + " " + command.component() + " at " + command.stamp());
        ReportingAgent agent = Objects.requireNonNull(agents.get(cluster));
        InvariantViolation.unless(
                !(revoked && agent.member.lies()),
                Invariant.Revoked,
                "the revoked cluster gets %s for %s",
                command.action(),
                command.component());
        rules.check(agent.member, command, declaredLabelsOnly);
        SecretRules.checkRecorded(cluster, command, plane.lead().sentSecrets());
        agent.execute(command);
    }

    @Override
    public void event(String reason, String message) {
        log(reason + ": " + message);
        if (reason.equals(EventReasons.SPEC_REFUSED)) {
            throw new IllegalStateException("a document of the simulation was refused: " + message);
        }
        InvariantViolation.unless(
                !reason.equals(EventReasons.DECISIONS_DO_NOT_REST), Invariant.Liveness, "%s", message);
        if (reason.equals(EventReasons.SECRETS_WITHHELD)) {
            count(WITHHELD);
        }
    }
}
