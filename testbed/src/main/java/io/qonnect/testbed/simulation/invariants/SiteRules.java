package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimManifests;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks {@link Invariant#Site} for one decision, by what its lead has read, and that a site keeps its claims. */
final class SiteRules {
    private final SimEnvironment world;
    private final @Nullable Decision before;
    private final Decision after;
    private final SimUsers users;
    private final LabelKnowledge labels;

    SiteRules(SimEnvironment world, @Nullable Decision before, Decision after, SimUsers users, LabelKnowledge labels) {
        this.world = world;
        this.before = before;
        this.after = after;
        this.users = users;
        this.labels = labels;
    }

    void check() {
        for (ComponentSpec component :
                users.spec(after.generation()).map(ApplicationSpec::components).orElse(List.of())) {
            if (component.runsAtAllSites()) {
                if (before != null
                        && before.choice(component.name()) != null
                        && after.choice(component.name()) == null) {
                    world.count("slots became sites");
                }
                after.copiesOf(component.name()).forEach(copy -> checkCopy(component, copy));
            }
        }
    }

    private void checkCopy(ComponentSpec component, Copy copy) {
        Copy old = before == null ? null : before.copy(copy.component(), copy.cluster());
        String site = "%s of %s in %s".formatted(copy.component(), after.application(), copy.cluster());
        InvariantViolation.unless(
                !copy.slot().isSite() || copy.state() != CopyState.Stranded,
                Invariant.Site,
                "%s gives up %s for its silence",
                after.stamp().text(),
                site);
        if (old != null && old.lostLabels().size() < copy.lostLabels().size()) {
            world.count("site outlasted a label");
        }
        if (copy.state() == CopyState.Retired && (old == null || old.state().runs())) {
            world.count("site stopped");
            InvariantViolation.unless(
                    !labels.mayStay(after.lead(), copy.cluster(), component),
                    Invariant.Site,
                    "%s stops %s, which matches and is not drained",
                    after.stamp().text(),
                    site);
            InvariantViolation.unless(
                    old == null
                            || old.slot().isSite()
                            || old.state() != CopyState.Serving
                            || labels.drains(after.lead(), copy.cluster())
                            || after.copiesOf(copy.component()).stream()
                                    .anyMatch(other -> other.state() == CopyState.Serving),
                    Invariant.S6,
                    "%s stops %s before a site serves",
                    after.stamp().text(),
                    site);
            InvariantViolation.unless(
                    !copy.permanent() || !ObjectIds.listedBy(component).contains(SimManifests.CLAIM),
                    Invariant.Data,
                    "%s stops %s with its claim",
                    after.stamp().text(),
                    site);
        } else if (old != null
                && old.generation() == copy.generation()
                && old.state().runs()
                && old.replicas() != copy.replicas()) {
            world.count("site resized");
        }
    }
}
