package io.qonnect.client.status.explain;

import io.qonnect.admission.application.MoveAnnotations;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Optional;

/** Says of a component that it was moved by hand, and how to hand it back. */
public final class MoveByHandExplainer {
    private MoveByHandExplainer() {}

    /**
     * Returns the sentences for a component; empty = it was not moved by hand.
     */
    public static Optional<String> of(FederationView view, AppKey application, String component) {
        Wish wish = view.wishes().get(application);
        if (wish == null) {
            return Optional.empty();
        }
        List<String> chosen = chosenClusters(view, application, component);
        return wish.wanted()
                .flatMap(spec -> spec.component(component))
                .map(ComponentSpec::movedTo)
                .map(cluster -> component + " was moved to " + cluster + " by hand"
                        + (chosen.contains(cluster)
                                ? ", and stays while that cluster can run it."
                                : ", and goes there as soon as it can.")
                        + " To hand it back: " + handBack(wish, component));
    }

    /** Returns the sentences for each component of an application that was moved by hand. */
    public static List<String> ofAll(FederationView view, AppKey application) {
        return CurrentSpec.of(application, view.wishes()).stream()
                .flatMap(spec -> spec.movesByHand().keySet().stream())
                .flatMap(component -> of(view, application, component).stream())
                .toList();
    }

    private static String handBack(Wish wish, String component) {
        return wish.owner() == null
                ? SuggestedCommandFormatter.programName() + " " + handBackArguments(wish.application(), component)
                : annotateCommand(wish.application(), component, "-");
    }

    /** Returns the arguments of {@code qonnect} that hand a component back. */
    public static String handBackArguments(AppKey application, String component) {
        return "move " + DisplayFormatter.app(application) + "/" + component + " --hand-back";
    }

    /**
     * Returns the command that changes the move of a component in a hub.
     *
     * @param change as kubectl takes it after the key: {@code =CLUSTER}, or {@code -} to remove the annotation
     */
    public static String annotateCommand(AppKey application, String component, String change) {
        return "kubectl -n " + application.namespace() + " annotate --overwrite applications.qonnect.io "
                + application.name() + " " + MoveAnnotations.PREFIX + component + change;
    }

    /** Returns the clusters that the lead has chosen for a component: one for each of its slots. */
    public static List<String> chosenClusters(FederationView view, AppKey application, String component) {
        return view.decisionState().decision(application).stream()
                .flatMap(decision -> decision.choicesOf(component).stream())
                .map(ClusterChoice::cluster)
                .toList();
    }
}
