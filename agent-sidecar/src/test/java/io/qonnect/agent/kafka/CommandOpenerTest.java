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
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandOpenerTest {
    private static final ComponentKey DB = AppKey.parse("shop").component("db");

    private final SealingKey key = SealingKey.generate();
    private final CommandOpener opener = new CommandOpener("edge-1");

    private static Command run(ComponentKey component, String password) {
        ObjectNode secret = Json.mapper().createObjectNode().put("kind", "Secret");
        secret.putObject("data").put("password", password);
        return new Command(component, new Stamp(1, 1), 1, Command.Action.Run, 1, List.of(secret));
    }

    private static Command sealed(Command command, String cluster, SealingKey key) throws SealException {
        String jwe = key.publicKey().seal(SealedCommand.place(cluster, DB), Json.bytes(command));
        return new Command(DB, command.stamp(), 1, Command.Action.Sealed, 1, List.of())
                .withSealed(new SealedCommand("digest", jwe, null));
    }

    @Test
    void opensWhatIsSealedForItOnceItHasItsKey() throws SealException {
        Command command = run(DB, "aHVudGVyMg==");
        assertThat(opener.open(sealed(command, "edge-1", key))).isEmpty();
        assertThat(opener.open(command)).contains(command);

        opener.setKey(key);

        assertThat(opener.open(sealed(command, "edge-1", key))).contains(command);
    }

    @Test
    void dropsWhatIsMeantForAnotherKeyClusterOrComponent() throws SealException {
        opener.setKey(key);

        assertThat(opener.open(sealed(run(DB, ""), "edge-1", SealingKey.generate())))
                .isEmpty();
        assertThat(opener.open(sealed(run(DB, ""), "edge-2", key))).isEmpty();
        assertThat(opener.open(sealed(run(AppKey.parse("bank").component("db"), ""), "edge-1", key)))
                .isEmpty();
        assertThat(opener.open(sealed(run(DB, ""), "edge-1", key).withSealed(null)))
                .isEmpty();
    }

    @Test
    void dropsValuesThatAnEarlierLeadHasPassedOnSealed() {
        Command own = run(DB, "sealed:eyJ");

        assertThat(opener.open(own)).isEmpty();
        assertThat(opener.open(own.withObjects(List.of(), own.objects(), List.of())))
                .isEmpty();
    }
}
