package io.qonnect.agent.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.SealedCommand;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandOpenerTest {
    private static final ComponentKey DB = AppKey.parse("shop").component("db");

    private final SealingKey key = SealingKey.generate();
    private final List<Command> executed = new ArrayList<>();
    private final CommandOpener opener = new CommandOpener("edge-1", executed::add);

    private static Command run(ComponentKey component, String password) {
        ObjectNode secret = Json.mapper().createObjectNode().put("kind", "Secret");
        secret.putObject("data").put("password", password);
        return Command.builder(component, new Stamp(1, 1), 1, Command.Action.Run)
                .replicas(1)
                .objects(List.of(secret))
                .build();
    }

    private static Command sealed(Command command, String cluster, SealingKey key) throws SealException {
        String jwe = key.publicKey().seal(SealedCommand.place(cluster, DB), Json.bytes(command));
        return Command.builder(DB, command.stamp(), 1, Command.Action.Sealed)
                .replicas(1)
                .sealed(new SealedCommand("digest", jwe, null))
                .build();
    }

    @Test
    void opensWhatIsSealedForItAlsoIfItsKeyComesLater() throws SealException {
        Command first = run(DB, "aHVudGVyMg==");
        Command second = first.withStamp(new Stamp(1, 2));
        opener.accept(sealed(first, "edge-1", key));
        assertThat(executed).isEmpty();

        opener.setKey(key);
        opener.accept(sealed(second, "edge-1", key));

        assertThat(executed).containsExactly(first, second);
    }

    @Test
    void aLateKeyDoesNotStartWhatWasStoppedMeanwhile() throws SealException {
        Command stop =
                Command.builder(DB, new Stamp(1, 2), 1, Command.Action.Stop).build();
        opener.accept(sealed(run(DB, ""), "edge-1", key));
        opener.accept(stop);

        opener.setKey(key);

        assertThat(executed).containsExactly(stop);
    }

    @Test
    void dropsWhatIsMeantForAnotherKeyClusterOrComponent() throws SealException {
        opener.setKey(key);

        opener.accept(sealed(run(DB, ""), "edge-1", SealingKey.generate()));
        opener.accept(sealed(run(DB, ""), "edge-2", key));
        opener.accept(sealed(run(AppKey.parse("bank").component("db"), ""), "edge-1", key));
        opener.accept(sealed(run(DB, ""), "edge-1", key).withSealed(null));

        assertThat(executed).isEmpty();
    }

    @Test
    void dropsValuesThatAnEarlierLeadHasPassedOnSealed() {
        Command own = run(DB, "sealed:eyJ");

        opener.accept(own);
        opener.accept(own.withObjects(List.of(), own.objects(), List.of()));

        assertThat(executed).isEmpty();
    }
}
