package io.qonnect.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that later wishes are still applied after the size of a claim was changed, by hand or by a wish. */
class EnlargedClaimTest {
    private static final ComponentKey DB = ComponentKey.parse("shop/shop/db");
    private static final ObjectRef DISK = new ObjectRef("v1", "PersistentVolumeClaim", "shop", "disk");
    private static final ObjectRef DATABASE = new ObjectRef("apps/v1", "Deployment", "shop", "db");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"));

    @Test
    void keepsItsSizeWhenANewerCommandComes() {
        run(1, disk("10Gi"));
        bind("20Gi");

        CommandOutcome newer = run(2, disk("10Gi"));
        CommandOutcome again = run(2, disk("10Gi"));

        assertThat(newer.phase()).isEqualTo(Phase.Applied);
        assertThat(size()).isEqualTo("20Gi");
        assertThat(new OwnershipLabeler("qonnect").stampOf(api.find(DISK).orElseThrow()))
                .isEqualTo(new Stamp(7, 2));
        assertThat(newer.kept())
                .containsExactly(
                        "PersistentVolumeClaim shop/disk stays as it is and cannot be made as the command says:"
                                + " field can not be less than status.capacity");
        assertThat(again.kept()).isEqualTo(newer.kept());
    }

    /**
     * Some storage classes cannot expand volumes, such as the default class of K3s. The server then answers 403, as it
     * does for missing rights.
     */
    @Test
    void appliesTheRestIfTheClassCannotExpand() {
        run(1, disk("10Gi"), database(1));
        bind("10Gi");
        api.classesGrow = false;

        CommandOutcome larger = run(2, disk("20Gi"), database(2));

        assertThat(larger.phase()).as(larger.message()).isEqualTo(Phase.Applied);
        assertThat(larger.kept())
                .singleElement()
                .asString()
                .startsWith("PersistentVolumeClaim shop/disk stays as it is")
                .contains("the storageclass that provisions the pvc must support resize");
        assertThat(size()).isEqualTo("10Gi");
        assertThat(api.find(DATABASE).orElseThrow().at("/spec/template/image").asInt())
                .isEqualTo(2);
    }

    /**
     * A claim without a volume holds no data and can be replaced. A claim has no volume if no pod has used it yet, or
     * if its storage class does not exist.
     */
    @Test
    void isReplacedIfItHasNoVolumeYet() {
        run(1, disk("10Gi"));

        CommandOutcome first = run(2, disk("20Gi"));
        CommandOutcome then = run(2, disk("20Gi"));

        assertThat(first.phase()).isEqualTo(Phase.Waiting);
        assertThat(then.phase()).as(then.message()).isEqualTo(Phase.Applied);
        assertThat(then.kept()).isEmpty();
        assertThat(size()).isEqualTo("20Gi");
    }

    /** The claim must not be deleted if the server would refuse the new claim that is to replace it. */
    @Test
    void isKeptIfItsReplacementWouldBeRefused() {
        run(1, disk("10Gi"));
        api.refusing.put(DISK, new ApiFailure(422, "Invalid", "spec.resources[storage]: Invalid value"));

        run(2, disk("-1Gi"));

        assertThat(api.writes).noneMatch(write -> write.startsWith("delete"));
        assertThat(size()).isEqualTo("10Gi");
    }

    private String size() {
        return api.find(DISK)
                .orElseThrow()
                .at("/spec/resources/requests/storage")
                .asText();
    }

    /** Binds the claim to a volume of this size. */
    private void bind(String size) {
        ObjectNode bound = claim(size);
        bound.withObject("/spec").put("volumeName", "pvc-1");
        api.changedByOthers(DISK, "kubectl-edit", bound);
    }

    private CommandOutcome run(long seq, JsonNode... objects) {
        Command command = Command.builder(DB, new Stamp(7, seq), 1, Command.Action.Run)
                .replicas(1)
                .objects(List.of(objects))
                .build();
        return reconciler.reconcile(command, api.inventory(DB.application()));
    }

    private static ObjectNode disk(String size) {
        ObjectNode disk = claim(size);
        disk.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        disk.putObject("metadata").put("name", "disk").put("namespace", "shop");
        return disk;
    }

    private static ObjectNode database(int image) {
        ObjectNode database = Json.mapper().createObjectNode();
        database.put("apiVersion", "apps/v1").put("kind", "Deployment");
        database.putObject("metadata").put("name", "db").put("namespace", "shop");
        database.withObject("/spec/template").put("image", image);
        return database;
    }

    private static ObjectNode claim(String size) {
        ObjectNode claim = Json.mapper().createObjectNode();
        claim.withObject("/spec/resources/requests").put("storage", size);
        return claim;
    }
}
