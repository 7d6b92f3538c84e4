package io.qonnect.testbed.simulation.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.testbed.simulation.model.SimManifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Gives an application a Job in a component of its own, a Job beside a workload, or both. Most versions keep their Jobs. */
final class JobVersionEditor implements VersionEditor {

    private static final String ALONE = "import";
    private static final List<String> WORKLOADS = List.of("productpage", "reviews", "ratings");

    private final SplittableRandom random;
    private final boolean alone;

    /** The component that has a Job beside its workload; null = none. */
    private final @Nullable String beside;

    /**
     * Draws the Jobs of one application.
     *
     * @param mayStandAlone whether the application may have a component with nothing but a Job
     * @param mayStandBeside whether a workload may have a Job beside it
     */
    JobVersionEditor(SplittableRandom random, boolean mayStandAlone, boolean mayStandBeside) {
        this.random = random;
        this.alone = mayStandAlone && random.nextInt(4) > 0;
        this.beside = mayStandBeside && random.nextBoolean() ? WORKLOADS.get(random.nextInt(WORKLOADS.size())) : null;
    }

    @Override
    public ApplicationSpec edit(ApplicationSpec spec, @Nullable ApplicationSpec previous, long generation) {
        ApplicationSpec edited = spec;
        if (beside != null) {
            JsonNode job = job("warm-up", beside, previous, generation);
            edited = VersionEditor.editManifests(edited, beside, manifests -> manifests.add(job));
        }
        if (!alone) {
            return edited;
        }
        List<ComponentSpec> components = new ArrayList<>(edited.components());
        components.add(Bookinfo.component(ALONE, Tier.cloud)
                .withManifests(List.of(job("import", ALONE, previous, generation))));
        return edited.withComponents(components);
    }

    private JsonNode job(String name, String component, @Nullable ApplicationSpec previous, long generation) {
        Optional<JsonNode> unchanged = Optional.ofNullable(previous)
                .flatMap(spec -> spec.component(component))
                .flatMap(one -> SimManifests.findJob(one.manifests()));
        if (unchanged.isPresent() && random.nextInt(3) > 0) {
            return unchanged.get();
        }
        ObjectNode job = SimManifests.manifest("batch/v1", "Job", name);
        job.putObject("spec")
                .put("completions", 1 + random.nextInt(3))
                .withObject("/template/spec")
                .putArray("containers")
                .addObject()
                .put("name", name)
                .put("image", name + ":" + generation);
        return job;
    }
}
