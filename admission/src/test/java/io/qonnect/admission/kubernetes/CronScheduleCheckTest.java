package io.qonnect.admission.kubernetes;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.cronJob;
import static io.qonnect.admission.fixture.Documents.read;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronScheduleCheckTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "* * * * *",
                "*/5 0-23/2 1,15 JAN-jun mon-FRI",
                " 0  3 ? * 0 ",
                "5/10 * * * *",
                "@hourly",
                "@every 90m"
            })
    void acceptsWhatKubernetesAccepts(String schedule) {
        assertThat(problems("schedule: '" + schedule + "', timeZone: Asia/Kolkata"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CRON_TZ=Europe/Berlin 0 3 * * * | timeZone",
                "TZ=UTC @daily | timeZone",
                "0 0 3 * * * | five fields",
                "@reboot | five fields",
                "60 * * * * | minute",
                "0 3 * * 7 | day of the week",
                "0 3 L * * | day of the month",
                "*/0 * * * * | minute",
                "0 5-2 * * * | hour"
            })
    void refusesWhatEveryClusterRefuses(String schedule, String message) {
        assertThat(problems("schedule: '" + schedule + "'"))
                .singleElement()
                .asString()
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource({"Europe/Berln, Europe/Berlin", "Local, IANA", "GMT+02:00, IANA", "CEST, IANA"})
    void refusesUnknownTimeZones(String zone, String message) {
        assertThat(problems("schedule: '@daily', timeZone: '" + zone + "'"))
                .singleElement()
                .asString()
                .contains(message);
    }

    private static List<String> problems(String schedule) {
        return read("", component("report", "", cronJob("report", schedule))).sentences();
    }
}
