package io.qonnect.gateway.model;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Visibility;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Optional;

/**
 * An application with the status of its components, derived once after each change instead of for each request. The
 * status of its calls depends on other applications, so it is handed out only for a given {@link Visibility}.
 */
final class CachedApplicationStatus {
    private final AppStatus complete;
    private final AppStatus withinNamespace;
    private final List<ComponentStatus> components;

    CachedApplicationStatus(FederationView view, AppKey application) {
        complete = AppStatus.of(view, application);
        // hiding a namespace can only take failing calls away, or turn a call that is not linked into one that fails
        boolean mayDiffer = complete.state() == AppState.Disconnected || callsOtherNamespace(view, application);
        withinNamespace =
                mayDiffer ? AppStatus.of(view, application, Visibility.only(application.namespace())) : complete;
        components = ComponentStatus.of(view, application);
    }

    private static boolean callsOtherNamespace(FederationView view, AppKey application) {
        return Optional.ofNullable(view.wishes().get(application))
                .flatMap(Wish::wanted)
                .filter(spec -> !spec.callsBeyond(application.namespace()).isEmpty())
                .isPresent();
    }

    /** Returns the application as a reader of its namespace alone may see it. */
    VisibleApplication withinNamespace() {
        return new VisibleApplication(withinNamespace, components);
    }

    /** Returns the application as a reader of all namespaces sees it. */
    VisibleApplication complete() {
        return new VisibleApplication(complete, components);
    }

    /** Returns the application for a reader who may view its namespace, and maybe others. */
    VisibleApplication shownTo(FederationView view, Visibility visibility) {
        return complete.equals(withinNamespace)
                ? complete()
                : new VisibleApplication(AppStatus.of(view, complete.application(), visibility), components);
    }
}
