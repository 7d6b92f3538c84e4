package io.qonnect.admission.change;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.tenant.Tenant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataRemovalCheckTest {
    private static final AppKey SHOP = new AppKey("shop", "shop");

    private static Application version(String fields, String affinity) {
        return new Application(
                SHOP,
                spec(
                        "",
                        component(
                                "db", fields + "placement: {clusterAffinity: {" + affinity + "}}", statefulSet("db"))));
    }

    /** Returns the problems of a version without data, which follows one with data. */
    private static List<Problem> removal(String before, String after, String... tenantClusters) {
        return ChangeAdmission.decide(
                        ChangeRequest.publishing(version("", after), ChangeHeaders.NONE),
                        NamespaceState.of(Stream.of(
                                version("data: {store: keys}, ", before).wish(1))),
                        Optional.of(Tenant.builder("shop", 1)
                                .clusters(List.of(tenantClusters))
                                .build()),
                        2,
                        null)
                .problems();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "clusterNames: [b] | clusterNames: [a]",
                "'' | clusterNames: [a]",
                "'' | exclude: [b]",
                "clusterNames: [a, b] | clusterNames: [a]",
                "exclude: [a] | exclude: [b]"
            })
    void refusesARollbackThatMayGiveTheDataUp(String before, String after) {
        assertThat(removal(before, after))
                .singleElement()
                .matches(problem -> problem.code().equals(ErrorCodes.CANNOT_MOVE_DATA))
                .extracting(Problem::sentence)
                .asString()
                .contains("loses data", "Keep data");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | ''",
                "clusterNames: [a] | clusterNames: [a]",
                "clusterNames: [a] | ''",
                "clusterNames: [a] | exclude: [b]",
                "exclude: [b] | exclude: [b]",
                "clusterNames: [a, b], exclude: [b] | clusterNames: [a]"
            })
    void allowsAVersionThatKeepsEveryPossibleHome(String before, String after) {
        assertThat(removal(before, after)).isEmpty();
    }

    @Test
    void theClustersOfATenantGiveNoDataUp() {
        assertThat(removal("", "", "a")).isEmpty();
    }
}
