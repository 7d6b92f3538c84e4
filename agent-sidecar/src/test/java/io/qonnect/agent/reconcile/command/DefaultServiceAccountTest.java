package io.qonnect.agent.reconcile.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefaultServiceAccountTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ObjectRef ACCOUNT = new ObjectRef("v1", "ServiceAccount", "shop", "default");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"));

    /** Changing the default service account is the usual way to configure a private registry. */
    @Test
    void changesTheAccountThatKubernetesCreated() {
        act(run(1, config()));
        api.make(account());

        CommandOutcome outcome = act(run(2, config(), accountWithSecret()));

        assertThat(outcome.phase()).isEqualTo(Phase.Applied);
        assertThat(live().at("/imagePullSecrets/0/name").asText()).isEqualTo("registry");
    }

    /** Deleting the account would invalidate the tokens of every pod that uses it. */
    @Test
    void revertsItsChangesWithoutDeletingTheAccount() {
        act(run(1, config()));
        api.make(account());
        String uid = live().at("/metadata/uid").asText();
        act(run(2, config(), accountWithSecret()));

        act(run(3, config()));

        assertThat(live().at("/metadata/uid").asText()).isEqualTo(uid);
        assertThat(live().has("imagePullSecrets")).isFalse();
        assertThat(live().at("/metadata/labels").isMissingNode()).isTrue();

        act(run(4, config(), accountWithSecret()));
        assertThat(act(Command.builder(WEB, new Stamp(7, 5), 3, Command.Action.Stop)
                                .build())
                        .phase())
                .isEqualTo(Phase.Stopping);
        assertThat(api.objects).containsOnlyKeys(ACCOUNT);
        assertThat(api.writes).doesNotContain("delete " + ACCOUNT.text());
    }

    @Test
    void neverChangesTheAccountOfAForeignNamespace() {
        api.namespaces.add("shop");
        api.allowed.add("shop");
        api.make(account());

        CommandOutcome outcome = act(run(1, config(), accountWithSecret()));

        assertThat(outcome.phase()).isEqualTo(Phase.Blocked);
        assertThat(outcome.message()).startsWith("ServiceAccount shop/default exists and is not of shop/shop/web");
    }

    private JsonNode live() {
        return api.find(ACCOUNT).orElseThrow();
    }

    private CommandOutcome act(Command command) {
        return reconciler.reconcile(command, api.inventory(WEB.application()));
    }

    private static Command run(long seq, ObjectNode... objects) {
        return Command.builder(WEB, new Stamp(7, seq), 3, Command.Action.Run)
                .replicas(1)
                .objects(List.of(objects))
                .build();
    }

    private static ObjectNode config() {
        return object("ConfigMap", "web");
    }

    private static ObjectNode account() {
        return object("ServiceAccount", "default");
    }

    private static ObjectNode accountWithSecret() {
        ObjectNode account = account();
        account.putArray("imagePullSecrets").addObject().put("name", "registry");
        return account;
    }

    private static ObjectNode object(String kind, String name) {
        ObjectNode object =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", kind);
        object.putObject("metadata").put("name", name).put("namespace", "shop");
        return object;
    }
}
