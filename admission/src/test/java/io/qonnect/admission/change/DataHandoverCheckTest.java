package io.qonnect.admission.change;

import static io.qonnect.admission.fixture.SpreadDocuments.component;
import static io.qonnect.admission.fixture.SpreadDocuments.configMap;
import static io.qonnect.admission.fixture.SpreadDocuments.service;
import static io.qonnect.admission.fixture.SpreadDocuments.spec;
import static io.qonnect.admission.fixture.SpreadDocuments.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DataHandoverCheckTest {
    private static final String DATA = "data: {store: keys}";
    private static final String DB = statefulSet("db");
    private static final ApplicationSpec WITH_DATA = spec(component("db", DATA, DB, service("db"), configMap("a")));

    private static AdmissionResult publish(String name, ApplicationSpec before, ApplicationSpec after) {
        return ChangeAdmission.decide(
                ChangeRequest.publishing(new Application(new AppKey("shop", name), after), ChangeHeaders.NONE),
                NamespaceState.of(Stream.of(new Application(new AppKey("shop", "shop"), before).wish(1))),
                Optional.empty(),
                2,
                null);
    }

    @Test
    void refusesARename() {
        assertThat(publish("shop", WITH_DATA, spec(component("store", DATA, DB)))
                        .problems())
                .singleElement()
                .matches(problem -> problem.code().equals(ErrorCodes.CANNOT_MOVE_DATA))
                .extracting(problem -> problem.sentence())
                .asString()
                .contains("store would get PersistentVolumeClaim data-db-* from db", "remove data from db");
    }

    @Test
    void allowsTheWayRound() {
        ApplicationSpec without = spec(component("db", "", DB));
        assertThat(publish("shop", WITH_DATA, without).problems()).isEmpty();
        assertThat(publish("shop", without, spec(component("store", DATA, DB))).problems())
                .isEmpty();
    }

    @Test
    void allowsPassingOtherObjects() {
        ApplicationSpec split = spec(component("db", DATA, DB), component("front", "", service("db"), configMap("a")));
        assertThat(publish("shop", WITH_DATA, split).problems()).isEmpty();
    }

    @Test
    void refusesAdoptionByAnotherApplication() {
        assertThat(publish("other", WITH_DATA, spec(component("db", "adopt: true", DB)))
                        .problems())
                .singleElement()
                .matches(problem -> problem.code().equals(ErrorCodes.OBJECT_OWNED))
                .matches(problem -> problem.fix().contains("db has data"));
    }

    @Test
    void leavesTheGiverItsDataAndPermit() {
        AdmissionResult taken = publish("other", WITH_DATA, spec(component("front", "adopt: true", service("db"))));

        ComponentSpec expected =
                spec(component("db", DATA, DB, configMap("a"))).components().get(0);
        assertThat(taken.problems()).isEmpty();
        assertThat(taken.givers().get(0).wanted().orElseThrow().components()).containsExactly(expected);
    }
}
