package io.qonnect.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.Command.Action;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingCommandsTest {
    private final PendingCommands pending = new PendingCommands();

    private void add(String component, Action action, long seq) {
        pending.add(Command.builder(AppKey.parse("shop").component(component), new Stamp(1, seq), 1, action)
                .replicas(1)
                .build());
    }

    private List<String> drained() {
        return pending.drain().stream()
                .map(c -> c.component().component() + " " + c.action() + " "
                        + c.stamp().seq())
                .toList();
    }

    /** A stale Run command between a Stop and a newer Run must not cause a wanted component to be deleted. */
    @Test
    void ignoresAStaleCommandInBetween() {
        add("front", Action.Stop, 12);
        add("front", Action.Run, 11);
        add("front", Action.Run, 16);

        assertThat(drained()).containsExactly("front Run 16");
    }

    @Test
    void returnsTheNewestThenTheStaleCommandsOnce() {
        add("front", Action.Run, 2);
        add("db", Action.Run, 3);
        add("front", Action.Stop, 1);

        assertThat(drained()).containsExactly("db Run 3", "front Run 2", "front Stop 1");
        assertThat(drained()).isEmpty();
    }
}
