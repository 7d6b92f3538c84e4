package io.qonnect.admission.change;

import static io.qonnect.admission.fixture.SpreadDocuments.ALL;
import static io.qonnect.admission.fixture.SpreadDocuments.INGRESS;
import static io.qonnect.admission.fixture.SpreadDocuments.TWO;
import static io.qonnect.admission.fixture.SpreadDocuments.application;
import static io.qonnect.admission.fixture.SpreadDocuments.component;
import static io.qonnect.admission.fixture.SpreadDocuments.configMap;
import static io.qonnect.admission.fixture.SpreadDocuments.deployment;
import static io.qonnect.admission.fixture.SpreadDocuments.read;
import static io.qonnect.admission.fixture.SpreadDocuments.service;
import static io.qonnect.admission.fixture.SpreadDocuments.spec;
import static io.qonnect.admission.fixture.SpreadDocuments.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which versions may pass objects between components and applications when one side has {@code spread}. */
class SpreadHandoverCheckTest {
    private static final String NONE = "tier: edge";
    private static final String WEB = deployment("web");
    private static final String API = deployment("api");

    /** Returns what Intake says when an application publishes {@code after} while {@code shop} has {@code before}. */
    private static AdmissionResult publish(String name, ApplicationSpec before, ApplicationSpec after) {
        return ChangeAdmission.decide(
                ChangeRequest.publishing(new Application(new AppKey("shop", name), after), ChangeHeaders.NONE),
                NamespaceState.of(Stream.of(new Application(new AppKey("shop", "shop"), before).wish(1))),
                Optional.empty(),
                2,
                null);
    }

    private static List<Problem> change(ApplicationSpec before, ApplicationSpec after) {
        return publish("shop", before, after).problems();
    }

    private static void assertRefused(List<Problem> problems, String code, String... parts) {
        assertThat(problems).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo(code);
            assertThat(problem.sentence()).contains(parts);
        });
    }

    @Test
    void allowsEveryChangeOfSpreadItself() {
        List<ApplicationSpec> versions = Stream.of(NONE, "spread: {clusters: 1}", TWO, ALL)
                .map(fields -> spec(component("web", fields, WEB, service("web"))))
                .toList();
        versions.forEach(before ->
                versions.forEach(after -> assertThat(change(before, after)).isEmpty()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                TWO + "|" + TWO + "|remove spread from web",
                ALL + "|" + NONE + "|remove spread from web",
                NONE + "|" + TWO + "|then add spread"
            })
    void refusesARename(String before, String after, String remedy) {
        assertRefused(
                change(
                        spec(component("web", before, WEB, service("web"))),
                        spec(component("front", after, WEB, service("web")))),
                ErrorCodes.CANNOT_BE_SPREAD,
                "front would get Deployment web from web",
                remedy);
    }

    @Test
    void refusesSplittingAndMerging() {
        ApplicationSpec whole = spec(component("web", TWO, WEB, service("web")), component("api", NONE, API));
        ApplicationSpec split = spec(component("web", TWO, WEB), component("api", NONE, API, service("web")));
        assertRefused(change(whole, split), ErrorCodes.CANNOT_BE_SPREAD, "api would get Service web from web");
        assertRefused(change(split, whole), ErrorCodes.CANNOT_BE_SPREAD, "web would get Service web from api");
    }

    @Test
    void doesNotSuggestRenamingAClaim() {
        List<Problem> problems =
                change(spec(component("db", ALL, statefulSet("db"))), spec(component("store", ALL, statefulSet("db"))));
        assertRefused(problems, ErrorCodes.CANNOT_BE_SPREAD, "PersistentVolumeClaim data-db-*");
        assertThat(problems.get(0).fix()).doesNotContain("rename");
    }

    @Test
    void allowsTheWayRound() {
        List<ApplicationSpec> steps = List.of(
                spec(component("web", TWO, WEB)),
                spec(component("web", NONE, WEB)),
                spec(component("front", NONE, WEB)),
                spec(component("front", TWO, WEB)));
        for (int i = 1; i < steps.size(); i++) {
            assertThat(change(steps.get(i - 1), steps.get(i))).isEmpty();
        }
    }

    @Test
    void allowsPassingConfigurationAndAddingAnEntry() {
        assertThat(change(
                        spec(component("web", TWO, WEB, configMap("a")), component("api", NONE, API)),
                        spec(component("web", TWO, WEB), component("api", NONE, API, configMap("a")))))
                .isEmpty();
        assertThat(change(
                        spec(component("web", NONE, WEB, service("web"), INGRESS)),
                        spec(component("web", TWO + ", entry: Follows", WEB, service("web"), INGRESS))))
                .isEmpty();
    }

    @Test
    void allowsHandOversBesideASpreadComponent() {
        assertThat(change(
                        spec(component("web", TWO, WEB), component("api", NONE, API)),
                        spec(component("web", TWO, WEB), component("backend", NONE, API))))
                .isEmpty();
    }

    @Test
    void allowsAnObjectOfTheSameNameInAnotherTier() {
        String edge = component("till", "tier: edge, " + ALL, WEB);
        assertThat(change(spec(edge), spec(edge, component("web", "tier: cloud", WEB))))
                .isEmpty();
    }

    @Test
    void refusesTakeOversBetweenApplications() {
        assertRefused(
                publish("store", spec(component("web", TWO, WEB)), spec(component("web", "adopt: true", WEB)))
                        .problems(),
                ErrorCodes.OBJECT_OWNED,
                "Its component web has spread");
        assertRefused(
                publish("store", spec(component("web", NONE, WEB)), spec(component("web", "adopt: true, " + TWO, WEB)))
                        .problems(),
                ErrorCodes.OBJECT_OWNED,
                "add spread to web in the next version");
    }

    @Test
    void giverKeepsItsSpreadAndRollout() {
        ApplicationSpec before = read(application(
                        "rollout: {}", component("web", TWO, WEB, configMap("a")), component("api", NONE, API)))
                .orElseThrow()
                .spec();
        AdmissionResult result = publish("store", before, spec(component("api", "adopt: true", API, configMap("a"))));
        assertThat(result.problems()).isEmpty();
        ApplicationSpec rest = result.givers().get(0).wanted().orElseThrow();
        assertThat(rest.components()).extracting(ComponentSpec::spread).containsExactly(Spread.over(2, null));
        assertThat(rest.rollout()).isEqualTo(before.rollout());
    }
}
