package io.qonnect.kb.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApplicationSpecHasherTest {
    @Test
    void isTheSameAfterTheWishWasWrittenAndRead() throws UnreadableRecordException {
        Wish wish = Bookinfo.wish(7, Objective.energy);
        Wish read = Json.read(Json.bytes(wish), Wish.class);
        assertThat(read).isEqualTo(wish);
        assertThat(ApplicationSpecHasher.of(read.wanted().orElseThrow())).isEqualTo(wish.hash());
    }

    /**
     * The hash ignores fields derived from the manifests. Otherwise every application with a Job would become a new
     * wish after an upgrade.
     */
    @Test
    void doesNotTellWhatFollowsFromTheManifests() {
        ApplicationSpec spec = Bookinfo.spec().only(Objective.energy).build();
        ComponentSpec c = spec.components().get(0);
        Resources pod = new Resources(1, 1, 0, 1);
        ComponentSpec with = ComponentSpec.builder(c.name(), c.replicas(), c.request())
                .tiers(c.tiers())
                .largestPod(pod)
                .requestOnce(pod)
                .affinity(c.affinity())
                .connectivity(c.connectivity())
                .manifests(c.manifests())
                .build();
        assertThat(ApplicationSpecHasher.of(of(spec, with))).isEqualTo(ApplicationSpecHasher.of(of(spec, c)));
    }

    @Test
    void differsWhenTheStartDeadlineDiffers() {
        ApplicationSpec spec = Bookinfo.spec().only(Objective.energy).build();
        ComponentSpec c = spec.components().get(0);
        assertThat(ApplicationSpecHasher.of(of(spec, c.withStartDeadline(600))))
                .isNotEqualTo(ApplicationSpecHasher.of(of(spec, c)));
    }

    private static ApplicationSpec of(ApplicationSpec spec, ComponentSpec only) {
        return new ApplicationSpec(
                List.of(only), spec.qos(), 0, Fencing.None, 0, 0, null, Map.of(), true, List.of(), Map.of(), null);
    }

    @Test
    void differsWhenTheWeightsDiffer() {
        assertThat(Bookinfo.wish(7, Objective.energy).hash())
                .hasSize(64)
                .isNotEqualTo(Bookinfo.wish(7, Objective.cost).hash());
    }
}
