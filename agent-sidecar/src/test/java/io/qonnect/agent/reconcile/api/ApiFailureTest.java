package io.qonnect.agent.reconcile.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import org.junit.jupiter.api.Test;

class ApiFailureTest {
    @Test
    void distinguishesMissingRightsFromADeletion() {
        ApiFailure denied = new ApiFailure(
                403,
                "Forbidden",
                "namespaces \"shop\" is forbidden: User \"agent\" cannot get resource \"namespaces\" in API group \"\""
                        + " in the namespace \"shop\"");

        assertThat(denied.isWaitingForDeletion()).isFalse();
        assertThat(denied.isRetriable()).isFalse();
        assertThat(denied.isForbidden()).isTrue();
    }

    @Test
    void recognizesANamespaceInDeletion() {
        ApiFailure ending = new ApiFailure(
                403,
                "Forbidden",
                "deployments.apps \"web\" is forbidden: unable to create new content in namespace shop because it is"
                        + " being terminated");

        assertThat(ending.isWaitingForDeletion()).isTrue();
        assertThat(ending.isForbidden()).isFalse();
    }

    /** An agent without valid credentials can do nothing, so its cluster must not count as reachable. */
    @Test
    void doesNotCountRejectedCredentialsAsAnAnswer() {
        assertThat(new ApiFailure(401, "Unauthorized", "Unauthorized").isServerResponse())
                .isFalse();
        assertThat(new ApiFailure(403, "Forbidden", "forbidden").isServerResponse())
                .isTrue();
    }

    /** Server-side apply answers a misspelt field with status 500. A retry would never succeed. */
    @Test
    void treatsAnUnknownFieldAsInvalid() {
        ApiFailure misspelt = new ApiFailure(
                500,
                "InternalError",
                "failed to create typed patch object (shop/web; apps/v1, Kind=Deployment): .spec.replica: field not declared"
                        + " in schema");

        assertThat(misspelt.isRetriable()).isFalse();
        assertThat(misspelt.reason()).isEqualTo("Invalid");
        assertThat(Phase.of(misspelt)).isEqualTo(Phase.Refused);
        assertThat(new ApiFailure(500, "InternalError", "etcd is slow").isRetriable())
                .isTrue();
    }
}
