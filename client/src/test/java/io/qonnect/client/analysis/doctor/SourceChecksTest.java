package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceChecksTest {
    private static final String CARBON = "'source':'grid','metric':'carbon.intensity'";
    private static final String VALUE = CARBON + ",'value':300,'unit':'g/kWh'";

    private final Fixture fixture = Fixture.healthy();

    @BeforeEach
    void placeAClusterInFrankfurt() {
        fixture.put(
                Topics.CLUSTER_PROFILES,
                "cloud-energy",
                PaperTestbed.profiles().stream()
                        .filter(one -> one.cluster().equals("cloud-energy"))
                        .findFirst()
                        .orElseThrow()
                        .withRegion("eu-central-1"));
    }

    private List<String> findings(Finding.Level level) {
        return fixture.diagnosis().findings().stream()
                .filter(finding -> finding.area() == Finding.Area.signals && finding.level() == level)
                .map(Finding::found)
                .toList();
    }

    private List<String> warnings() {
        return findings(Finding.Level.warning);
    }

    @Test
    void namesTheSelectorTheRegionsAndTheRefusedKey() {
        fixture.publish("{'selector':{'region':'de'}," + CARBON + ",'problem':'HTTP 401: the key is refused'}");
        assertThat(fixture.complaints())
                .satisfiesExactly(
                        warning(Area.signals, RunbookEntry.SOURCE_UNMATCHED, "grid", "region=de", "eu-central-1"),
                        warning(Area.signals, RunbookEntry.SOURCE_SILENT, "grid", "HTTP 401"));
        assertThat(findings(Finding.Level.ok)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        {'selector':{'tier':'fog','region':'eu-central-1'},VALUE}                                  | region=eu-central-1,tier=fog
        {'cluster':'clod-energy',VALUE}                                                            | cluster clod-energy
        {selector: {region: de}, source: grid, metric: water.usage, value: 1}                      | region=de
        {'component':'shop/web','source':'grid','metric':'service.errors','value':0,'unit':'%'}    | component shop/shop/web
        {'selector':{},'nodes':{'a':'b'},'source':'grid','metric':'cost.node','value':1,'unit':'EUR/h'} | all clusters with nodes a=b
        """)
    void warnsOfValuesThatReachNothing(String reading, String named) {
        fixture.publish(reading.replace("VALUE", VALUE));
        assertThat(warnings()).singleElement().asString().contains("nothing matches " + named + ".");
    }

    @Test
    void judgesASourceOnlyByTheRegionsThatHaveACluster() {
        fixture.publish("{'selector':{'region':'de'}," + CARBON + ",'problem':'HTTP 401'}");
        fixture.publish("{'selector':{'region':'eu-central-1'}," + VALUE + "}");
        assertThat(warnings()).isEmpty();
        assertThat(findings(Finding.Level.ok))
                .last()
                .asString()
                .containsSubsequence("grid", "cloud-energy", "carbon.intensity 300");
    }

    @Test
    void namesASelectorThatWasChangedForTheWorse() {
        fixture.publish("{'selector':{'region':'eu-central-1'}," + VALUE + ",'validFor':'1m'}");
        fixture.secondsLater(120);
        fixture.publish("{'selector':{'region':'de'}," + VALUE + "}");
        assertThat(warnings()).anyMatch(found -> found.contains("nothing matches region=de."));
    }

    @Test
    void showsAProblemWhileTheEarlierValueStillHolds() {
        fixture.publish("{'cluster':'fog-cost'," + VALUE + "}");
        fixture.publish("{'cluster':'fog-cost'," + CARBON + ",'problem':'HTTP 404'}");
        assertThat(fixture.complaints())
                .satisfiesExactly(warning(Area.signals, RunbookEntry.SOURCE_SILENT, "grid", "fog-cost", "HTTP 404"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'selector':{}," + CARBON + ",'problem':'starting'}",
                "{'selector':{}," + CARBON + ",'value':'high'}"
            })
    void forgetsAFailureOnceTheSourceGivesAValue(String failure) {
        fixture.publish(failure);
        assertThat(warnings()).hasSize(1);
        fixture.publish("{'cluster':'fog-cost'," + VALUE + "}");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void forgetsASourceThatReachedNothingAndHasStopped() {
        fixture.publish("{'selector':{'region':'de'}," + CARBON + ",'problem':'HTTP 401'}");
        fixture.publish("{'selector':{'region':'fr'}," + VALUE + "}");
        fixture.secondsLater(3601);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void forgetsWhatIsWithdrawnAndSkipsWhatNamesNoSource() {
        fixture.publish("{'selector':{'region':'de'}," + VALUE + "}");
        fixture.publish("{'selector':{'region':'de'}," + CARBON + ",'withdrawn':true}");
        List.of("null", "", "[1]", "{'source':'No Name'}", "{'source':{}}").forEach(fixture::publish);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void namesAMeterThatSaysZeroWatts() {
        fixture.publish("{'cluster':'fog-energy','source':'a-meter','metric':'power.node','value':0,'unit':'W'}");
        fixture.publish("{'cluster':'cloud-energy','source':'a-meter','metric':'power.node','value':100,'unit':'W'}");
        assertThat(warnings()).singleElement().asString().contains("a-meter says 0 W");
    }

    @Test
    void followsAComponentToItsNextCluster() {
        String errors = "'component':'" + Bookinfo.KEY + "/details','source':'istio','metric':'service.errors',";
        fixture.publish("{" + errors + "'cluster':'fog-cost','problem':'no calls'}");
        assertThat(warnings()).singleElement().asString().contains(Bookinfo.KEY + "/details", "no calls");
        fixture.publish("{" + errors + "'cluster':'fog-energy','value':0,'unit':'%','validFor':'1m'}");
        assertThat(warnings()).isEmpty();
        fixture.secondsLater(120);
        assertThat(warnings()).hasSize(1);
    }
}
