package io.qonnect.admission.application;

import static io.qonnect.admission.fixture.SpreadDocuments.CRON_JOB;
import static io.qonnect.admission.fixture.SpreadDocuments.JOB;
import static io.qonnect.admission.fixture.SpreadDocuments.application;
import static io.qonnect.admission.fixture.SpreadDocuments.component;
import static io.qonnect.admission.fixture.SpreadDocuments.configMap;
import static io.qonnect.admission.fixture.SpreadDocuments.deployment;
import static io.qonnect.admission.fixture.SpreadDocuments.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunReaderTest {
    private static final String RUN = "run: {finishBy: 8h, takes: 2h}";
    private static final String AT = "spec.components[0].run";

    @ParameterizedTest
    @CsvSource({
        "8h, 2030-01-01T08:00:00Z",
        "1d 2h, 2030-01-02T02:00:00Z",
        "2030-01-01T07:00:00+01:00, 2030-01-01T06:00:00Z",
        "2030-01-01 06:00Z, 2030-01-01T06:00:00Z"
    })
    void readsATimeOrADuration(String finishBy, Instant deadline) {
        ApplicationSpec written =
                read(night(RUN.replace("8h", finishBy), JOB)).orElseThrow().spec();
        ApplicationSpec stored = written.publishedAt(Instant.parse("2030-01-01T00:00:00Z"));

        assertThat(stored.runs().get(0).deadline(Instant.EPOCH)).isEqualTo(deadline);
        assertThat(ApplicationSpecHasher.of(stored)).isEqualTo(ApplicationSpecHasher.of(written));
    }

    @ParameterizedTest
    @CsvSource({
        "06:00, Write it as",
        "2030-01-01, Write it as",
        "2030-01-01T06:00:00, Write it as",
        "2030-02-30T06:00:00Z, Write it as",
        "1h, longer",
        "8 hours, 8h",
        "[], units"
    })
    void refusesAnUnclearDeadline(String finishBy, String remedy) {
        assertRefused(night(RUN.replace("8h", finishBy), JOB), AT + ".finishBy", remedy);
    }

    @Test
    void refusesWhatIsMoreThanOneRunOfJobs() {
        Stream.of(
                        night(RUN, CRON_JOB),
                        night(RUN, JOB, deployment("web")),
                        night(RUN, configMap("a")),
                        night(RUN + ", spread: {clusters: All}", JOB))
                .forEach(text -> assertRefused(text, AT, "remove run"));
    }

    private static String night(String fields, String... objects) {
        return application("", component("night", fields, objects));
    }

    private static void assertRefused(String text, String path, String remedy) {
        assertThat(read(text).problems())
                .anySatisfy(problem -> assertThat(problem.toString()).contains(path, remedy));
    }
}
