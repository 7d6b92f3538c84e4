package io.qonnect.admission.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how long each value holds. */
class ZoneCalendarBuilderTest {
    private static final Instant START = Instant.parse("2025-06-02T00:00:00Z");

    private final SeriesFixture csv = new SeriesFixture();

    /** Returns a file with a row at each of some minutes. The values count the rows. */
    private static String rowsAt(String minutes) {
        String[] all = minutes.split(" ", -1);
        return "time,a\n"
                + IntStream.range(0, all.length)
                        .mapToObj(i -> START.plusSeconds(60 * Long.parseLong(all[i])) + "," + (i + 1) + "\n")
                        .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
  hours, then quarters | 0 60 120 135 150           | 60:1 60:2 15:3 15:4 15:5
  quarters, then hours | 0 15 30 45 60 120 180      | 15:1 15:2 15:3 15:4 60:5 60:6 60:7
  a missing hour       | 0 60 180 240               | 60:1 60:2 60:- 60:3 60:4
  two gaps in a row    | 0 60 120 240 360 420 480   | 60:1 60:2 60:3 60:- 60:4 60:- 60:5 60:6 60:7
  a gap before the end | 0 60 120 600               | 60:1 60:2 60:3 420:- 60:4
  a clock that jitters | 0 10 20 30 41 50 60 70 80  | 10:1 10:2 10:3 11:4 9:5 10:6 10:7 10:8 10:9
  changes              | 0 7 300 340                | 7:1 293:2 40:3 40:4 ...
  a tariff of two rates | 0 480 1440 1920 2880 3360 | 480:1 960:2 480:3 960:4 480:5 480:6 ...
  """)
    void holdsAValueForItsStep(String shape, String minutes, String intervals) {
        assertThat(csv.read(rowsAt(minutes))).as(shape).isEqualTo("a@2025-06-02T00:00 " + intervals);
    }

    @Test
    void holdsAValueOverMissingRowsOnRequestButNotOverAnEmptyCell() {
        csv.hold = true;
        assertThat(csv.read(rowsAt("0 60 180 240 300").replace(",4\n", ",-\n")))
                .endsWith(" 60:1 120:2 60:3 60:- 60:5 ...");
    }

    @Test
    void endsAValueWhereItsRowSays() {
        assertThat(csv.read("from,to,a\n2025-06-02 00:00,2025-06-02 06:00,1\n2025-06-02 08:00,2025-06-02 08:30,2\n"))
                .endsWith(" 360:1 120:- 30:2");
    }

    @Test
    void followsStatedEndsThroughTheHourThatComesTwice() {
        String text = """
   MTU (CET/CEST),a
   26.10.2025 01:30 - 26.10.2025 02:00,1
   26.10.2025 02:00 - 26.10.2025 02:30,2
   26.10.2025 02:30 - 26.10.2025 02:00,3
   26.10.2025 02:00 - 26.10.2025 02:30,4
   26.10.2025 02:30 - 26.10.2025 03:00,5
   """;
        assertThat(csv.read(text)).isEqualTo("a@2025-10-25T23:30 30:1 30:2 30:3 30:4 30:5");
    }

    @Test
    void seesThatAFileLacksTheHourThatComesTwice() {
        assertThat(csv.inBerlin()
                        .read("from,to,a\n26.10.2025 02:30,26.10.2025 03:00,1\n26.10.2025 03:00,26.10.2025 09:00,2\n"))
                .endsWith(" 30:1 60:- 360:2");
        assertThat(csv.read("from,to,a\n26.10.2025 00:00,26.10.2025 06:00,1\n26.10.2025 06:00,26.10.2025 12:00,2\n"))
                .endsWith(" 420:1 360:2");
    }

    @Test
    void readsAZoneWithTwoChangesLikeTheOthers() {
        assertThat(
                        csv.read(
                                "time,zone,value\n2025-06-02 05:00,a,3\n2025-06-02 01:00,a,2\n2025-06-02 00:10,b,5\n2025-06-02 00:00,a,1\n2025-06-02 00:00,b,4\n"))
                .endsWith("b@2025-06-02T00:00 10:4 10:5 ...");
        assertThat(csv.notes()).contains("\"a\", \"b\" come at uneven times");
    }

    @Test
    void joinsDownloadsThatOverlap() {
        CsvFile early =
                SeriesFixture.file("1.csv", "time,a\n2025-06-02 00:00,1\n2025-06-02 01:00,2\n2025-06-02 02:00,-\n");
        CsvFile late = SeriesFixture.file("2.csv", "time;a\n02.06.2025 01:00;2,0\n02.06.2025 02:00;3,0\n");
        assertThat(csv.read(late, early)).isEqualTo("a@2025-06-02T00:00 60:1 60:2 60:3");
        assertThat(csv.notes()).contains("Counted once: 1 repeated value");
    }

    @Test
    void asksForMediansOfSeriesThatNoColumnTellsApart() {
        String text = rowsAt("5 5 700 1500 1501 4400");
        assertThat(csv.problem(text)).contains("--median-of 1d").doesNotContainIgnoringCase("remove");
        csv.medianOf = Duration.ofDays(1);
        assertThat(csv.read(text)).isEqualTo("a@2025-06-02T00:00 1440:2 2880:4.5 1440:6 ...");
    }

    @Test
    void warnsOfChangesOfSeveralSeriesInOneZone() {
        csv.read(
                "time,region,type,price\n2025-06-02 00:00,a,small,1\n2025-06-02 00:07,a,large,8\n2025-06-02 05:00,a,small,2\n");
        assertThat(csv.notes()).contains("--where type=small");
    }
}
