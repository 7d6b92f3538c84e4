package io.qonnect.client.store;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers where each component had its data last, also after its deletion, as far as the decision log reaches back. */
public final class LastHomeIndex {
    private final Map<ComponentKey, LastHome> homes = new HashMap<>();

    /** A home, and the newest generation under which a decision named it. */
    private record LastHome(String cluster, long generation) {}

    void accept(Decision decision) {
        AppKey application = decision.application();
        if (application != null) {
            decision.homes()
                    .forEach((component, cluster) ->
                            homes.put(application.component(component), new LastHome(cluster, decision.generation())));
        }
    }

    /** Returns the home that a component had when a generation came; empty = not known, or the component has had a home since. */
    public Optional<String> before(ComponentKey component, long generation) {
        return Optional.ofNullable(homes.get(component))
                .filter(home -> home.generation() <= generation)
                .map(LastHome::cluster);
    }

    LastHomeIndex copy(Visibility reader) {
        LastHomeIndex copy = new LastHomeIndex();
        MapCopier.replace(copy.homes, homes, (component, home) -> reader.shows(component.application()));
        return copy;
    }
}
