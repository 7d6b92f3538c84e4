package io.qonnect.it.agent;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.MemberClusterApi;

class InMemoryMemberApiTest extends MemberApiContractTest {
    private final InMemoryMemberApi api = new InMemoryMemberApi();

    @Override
    MemberClusterApi api() {
        return api;
    }

    @Override
    void changeByOthers(ObjectRef ref, JsonNode mergePatch) {
        api.changedByOthers(ref, "somebody", mergePatch);
    }
}
