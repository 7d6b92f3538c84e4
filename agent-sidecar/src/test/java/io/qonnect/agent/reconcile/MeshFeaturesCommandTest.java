package io.qonnect.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the labels that ask for Istio's proxy while an application is paused. */
class MeshFeaturesCommandTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final String LABEL = "istio-injection";

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"));
    private AppInventory inventory = AppInventory.none(SHOP);
    private long seq;

    private void act(long generation, boolean paused) {
        ObjectNode web =
                Json.mapper().createObjectNode().put("apiVersion", "apps/v1").put("kind", "Deployment");
        web.putObject("metadata").put("name", "web").put("namespace", "shop");
        Command command = Command.builder(SHOP.component("web"), new Stamp(1, ++seq), generation, Command.Action.Run)
                .objects(List.of(web))
                .namespaceLabels(Map.of(LABEL, "enabled"))
                .paused(paused)
                .build();
        inventory = reconciler.reconcile(command, inventory).inventory();
    }

    private void disableByHand() throws ApiFailure {
        ObjectNode metadata = Json.mapper().createObjectNode();
        metadata.putObject("labels").put(LABEL, "disabled");
        api.patchNamespace("shop", metadata);
    }

    private String label() {
        return api.namespace("shop")
                .orElseThrow()
                .at("/metadata/labels")
                .path(LABEL)
                .asText();
    }

    @Test
    void aLabelChangedByHandStaysUntilThePauseEndsOrAVersionComes() throws ApiFailure {
        act(1, false);
        act(1, true);
        disableByHand();
        act(1, true);
        assertThat(label()).isEqualTo("disabled");

        act(2, true);
        assertThat(label()).isEqualTo("enabled");

        disableByHand();
        act(2, false);
        assertThat(label()).isEqualTo("enabled");
    }
}
