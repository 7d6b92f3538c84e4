package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kubernetes.ApiErrorResponseException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;

/** Creates the initial objects of a cluster. */
final class InitialObjectCreator {
    private static final int CONFLICT = 409;
    private static final int TRIES = 20;

    private InitialObjectCreator() {}

    /**
     * Creates an object unless it exists. Retries, as a new API server may not answer for a while on a busy machine.
     */
    static void create(ClusterApiClient view, ApiResource resource, JsonNode object) {
        for (int left = TRIES; left > 0; left--) {
            try {
                view.create(resource, null, object);
                return;
            } catch (ApiErrorResponseException refused) {
                if (refused.status() == CONFLICT) {
                    return;
                }
                throw refused;
            } catch (TestbedException silent) {
                if (left == 1) {
                    throw silent;
                }
            }
        }
    }
}
