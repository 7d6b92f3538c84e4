package io.qonnect.gateway.model;

import io.qonnect.client.view.AppStatus;
import io.qonnect.client.view.ComponentStatus;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.name.AppKey;
import java.util.List;

/** An application with the status of its components, derived once after each change instead of for each request. */
public record CachedApplicationStatus(AppStatus status, List<ComponentStatus> components) {
    static CachedApplicationStatus of(FederationView view, AppKey application) {
        return new CachedApplicationStatus(AppStatus.of(view, application), ComponentStatus.of(view, application));
    }
}
