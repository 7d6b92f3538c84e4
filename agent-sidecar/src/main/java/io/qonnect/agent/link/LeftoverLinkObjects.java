package io.qonnect.agent.link;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds the link objects that an earlier agent left in the cluster. One search serves all applications. Thread safe. */
public final class LeftoverLinkObjects {

    /** Lists the cluster's link objects by application. */
    public interface Search {
        Map<AppKey, List<ObjectRef>> run() throws ApiFailure;
    }

    private final Search search;

    /** The objects that have not been taken yet; null = no search has succeeded. */
    private @Nullable Map<AppKey, List<ObjectRef>> found;

    public LeftoverLinkObjects(Search search) {
        this.search = search;
    }

    /** Returns an application's objects once, and none from then on. The first call waits for the search. */
    synchronized List<ObjectRef> take(AppKey application) throws ApiFailure {
        if (found == null) {
            found = new HashMap<>(search.run());
        }
        return Objects.requireNonNullElse(found.remove(application), List.of());
    }
}
