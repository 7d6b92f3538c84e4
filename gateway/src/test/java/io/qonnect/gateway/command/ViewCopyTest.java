package io.qonnect.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Visibility;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.Neighbourhood;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Guards the copy of the view that a command gets against later changes of the view. */
class ViewCopyTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.qonnect.client", "io.qonnect.cli");

    /** State that no method copies would be empty in the gateway, and a command would print something else than through Kafka. */
    @Test
    void copiesEveryFieldOfTheViewAndItsCollectors() {
        JavaClass view = CLASSES.get(FederationView.class);
        Stream<JavaClass> collectors = view.getFields().stream()
                .map(field -> field.getRawType())
                .filter(type -> CLASSES.contain(type.getName()) && !type.isRecord());
        assertThat(Stream.concat(Stream.of(view), collectors)
                        .distinct()
                        .flatMap(type -> type.getFields().stream())
                        .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC)
                                && field.getAccessesToSelf().stream()
                                        .noneMatch(access ->
                                                access.getOrigin().getName().matches(".*copy.*|appendFrom")))
                        .map(field -> field.getName()))
                // a copy derives this field from its events
                .containsExactly("unchangedSpecs");
    }

    /** Whoever adds a class here must see to it that the class says nothing of the hidden namespaces. */
    @Test
    void fewClassesSeeTheHiddenNamespaces() {
        assertThat(CLASSES.get(FederationView.class).getMethod("withHiddenNamespaces").getAccessesToSelf().stream()
                        .map(access -> access.getOriginOwner().getSimpleName())
                        .distinct())
                .containsExactlyInAnyOrder(
                        "ApplicationChangeService",
                        "Diagnosis",
                        "DryRunSnapshot",
                        "PlacementBlockers",
                        "RevokeCommand",
                        "ServiceCallLister",
                        "UnroutedCallDetector",
                        "VisibleDrainProgress");
    }

    @Test
    void derivesTheSameAsItsSourceAndDoesNotChangeWithIt() {
        try (RecordedGateway gateway = new RecordedGateway()) {
            FederationView copy = new FederationView();
            List<?> original = gateway.read(state -> {
                copy.copyFrom(state.view(), topic -> true, Visibility.ALL);
                return derive(state.view());
            });
            gateway.accept(Documents.withSecret("hello", "hello", "x"));
            new Neighbourhood(
                            gateway::add,
                            copy.decisionState().systemId().orElseThrow(),
                            copy.decisionState().epoch() + 1,
                            gateway.now().plusSeconds(60))
                    .runNeighbour(Neighbourhood.NEAR, null);
            assertThat(derive(copy)).isEqualTo(original).isNotEqualTo(gateway.read(state -> derive(state.view())));
        }
    }

    private static List<?> derive(FederationView view) {
        return List.of(
                AppStatus.all(view),
                ClusterStatus.all(view),
                List.copyOf(view.events()),
                view.terms(),
                view.versions(),
                view.clusterRecords(),
                view.moves(AppKey.parse("bookinfo")));
    }
}
