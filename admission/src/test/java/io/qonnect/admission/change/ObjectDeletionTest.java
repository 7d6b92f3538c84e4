package io.qonnect.admission.change;

import static io.qonnect.kb.fixture.ShopObjects.claim;
import static io.qonnect.kb.fixture.ShopObjects.component;
import static io.qonnect.kb.fixture.ShopObjects.deployment;
import static io.qonnect.kb.fixture.ShopObjects.kept;
import static io.qonnect.kb.fixture.ShopObjects.spec;
import static io.qonnect.kb.fixture.ShopObjects.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class ObjectDeletionTest {
    private final ApplicationSpec before = spec(
                    component("web", deployment("web"), kept(claim("cache"))),
                    component("db", claim("disk"), statefulSet("db")))
            .build();

    @Test
    void deletesNothingThatOnlyChangesItsComponent() {
        assertThat(ObjectDeletion.of(
                        before,
                        spec(component("all", deployment("web"), claim("cache"), claim("disk"), statefulSet("db")))
                                .build()))
                .isEmpty();
    }

    @Test
    void namesClaimsFirst() {
        List<ObjectDeletion> deletions = ObjectDeletion.of(before, null);

        assertThat(deletions)
                .map(ObjectDeletion::sentence)
                .containsExactly(
                        "PersistentVolumeClaim disk of db would be deleted, with its data.",
                        "PersistentVolumeClaim data-db-* of db would be deleted, with its data.",
                        "Deployment web of web would be deleted.",
                        "PersistentVolumeClaim cache of web would be left in its cluster, because it is marked to be kept.",
                        "StatefulSet db of db would be deleted.");
        assertThat(ObjectDeletion.destroyedClaims(deletions)).containsExactly("disk", "data-db-*");
    }

    @Test
    void keepsTheClaimsOfAStatefulSetWhileItsComponentRemains() {
        List<ObjectDeletion> deletions = ObjectDeletion.of(
                before,
                spec(component("web", deployment("web")), component("db", claim("disk")))
                        .build());

        assertThat(ObjectDeletion.destroyedClaims(deletions)).isEmpty();
    }
}
