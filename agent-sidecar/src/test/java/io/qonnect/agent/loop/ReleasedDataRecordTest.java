package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.data.DataRecord;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryCodec;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.RecordedMove;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Replaces a released agent after each write that it made to its record during a move with data. */
class ReleasedDataRecordTest {
    private static final String RECORD = "/data/record";
    private static final int MAX_JOBS = 4;

    private final DataClusterFixture cluster = new DataClusterFixture();

    static List<Arguments> writes() throws Exception {
        List<Arguments> writes = new ArrayList<>();
        for (RecordedMove move : RecordedMove.all()) {
            for (String name : RecordedMove.CLUSTERS) {
                List<ObjectNode> revisions = move.revisions(name);
                for (Command command : move.commands(name)) {
                    List<ObjectNode> written = revisions.stream()
                            .filter(object -> object.at(RECORD).isTextual()
                                    && record(object).stamp().equals(command.stamp()))
                            .toList();
                    for (ObjectNode write : written) {
                        writes.add(Arguments.argumentSet(
                                move + " " + name + " " + record(write).task() + " "
                                        + record(write).state(),
                                revisions.subList(0, revisions.indexOf(write) + 1),
                                command,
                                record(written.getLast())));
                    }
                }
            }
        }
        return writes;
    }

    @ParameterizedTest
    @MethodSource("writes")
    void endsTheTaskAsTheReleaseDid(List<ObjectNode> stored, Command command, DataRecord released) {
        cluster.api.namespaces.add(command.component().application().namespace());
        stored.forEach(this::store);
        List<JsonNode> claims = claimUids();
        cluster.restart();

        cluster.send(command);
        for (int i = 0; i < MAX_JOBS && !cluster.all("Job").isEmpty(); i++) {
            cluster.bindClaims();
            cluster.endJob(cluster.variable("ACTION"), 0, jobResult(command));
        }

        assertThat(cluster.data().state()).isEqualTo(released.state());
        assertThat(cluster.data().stay()).isEqualTo(released.stay());
        assertThat(cluster.hasPermit()).isEqualTo(released.permitted());
        assertThat(claimUids()).containsAll(claims);
        if (released.result() != null) {
            assertThat(cluster.result().failure()).isNull();
        }
    }

    private void store(ObjectNode object) {
        if (object.at("/metadata/labels").has(InventoryCodec.LABEL)) {
            AppInventory inventory = InventoryCodec.decode(object).orElseThrow();
            assertThat(inventory.problem()).isNull();
            cluster.api.inventories.put(inventory.application(), inventory);
        } else {
            cluster.api.objects.put(ObjectRef.of(object), object.deepCopy());
        }
    }

    private List<JsonNode> claimUids() {
        return cluster.all("PersistentVolumeClaim").stream()
                .map(claim -> claim.at("/metadata/uid"))
                .toList();
    }

    /** Returns the result of a Job that finds the files which the command's snapshot has. */
    private static String jobResult(Command command) {
        String checksum = Objects.requireNonNull(command.data()).snapshots().stream()
                .flatMap(snapshot -> snapshot.claims().values().stream())
                .filter(sum -> !sum.isEmpty())
                .findFirst()
                .orElse(DataClusterFixture.CHECKSUM);
        return "checksum.data-notes-0=" + checksum + "\nsnapshot=" + DataClusterFixture.SNAPSHOT + "\nbytes=4096\n";
    }

    private static DataRecord record(JsonNode configMap) {
        return RecordedMove.readWhole(configMap.at(RECORD), DataRecord.class);
    }
}
