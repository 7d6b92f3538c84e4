package io.qonnect.qos.sheet;

import io.qonnect.kb.application.Algorithm;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.method.Method;
import io.qonnect.qos.method.Normalisation;
import io.qonnect.qos.objective.Demand;
import java.util.List;
import java.util.Optional;

/** Creates score sheets, which rate every component of an application against every cluster. */
public final class Scorer {
    private Scorer() {}

    public static ScoreSheet score(ScoreRequest asked) {
        ScoreRequest request = asked.byCalendars();
        ApplicationSpec spec = request.spec();
        Optional<Method> method = Normalisation.method(spec.qos().algorithm());
        List<ComponentScores> components = spec.components().stream()
                .map(component -> score(request, component, method))
                .toList();
        return new ScoreSheet(
                request.application(),
                request.generation(),
                request.profileOffset(),
                spec.qos().algorithm(),
                false,
                components);
    }

    /** Creates the sheet of a deleted application. */
    public static ScoreSheet deleted(AppKey application, long generation, long profileOffset) {
        return new ScoreSheet(application, generation, profileOffset, Algorithm.Borda, true, List.of());
    }

    private static ComponentScores score(ScoreRequest request, ComponentSpec component, Optional<Method> method) {
        FeasibilityResult selection = FeasibilityResult.of(request, component, method.isPresent());
        List<ScoredCluster> ranked = method.map(m -> ClusterRanking.run(
                        selection.feasible(),
                        request.spec().qos(),
                        Demand.of(request.spec().qos(), component),
                        m))
                .orElse(List.of());
        return SheetListing.of(
                        component.name(),
                        ranked,
                        selection.rejected(),
                        request.listedFor(component.name()),
                        request.fullOf(component.name()))
                .with(OfferJudge.offers(request, component.name(), ranked));
    }
}
