package io.qonnect.signals.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricSourceFileReaderTest {
    @TempDir
    Path folder;

    private ReadResult<List<MetricSource>> read(String text) throws IOException {
        Files.writeString(folder.resolve("key"), "secret");
        return MetricSourceFileReader.read(Files.writeString(folder.resolve("sources.yaml"), text));
    }

    @Test
    void convertsSettingsToPropertiesOfTheKamelet() throws IOException {
        assertThat(
                        read("sources: [{name: de, type: electricity-maps, zone: NO, keyFile: key, forecast: true, period: 1h30m, selector: {a: b, c: d}}]")
                                .orElseThrow())
                .containsExactly(new MetricSource(
                        "de",
                        "qonnect-electricity-maps-source",
                        Map.of(
                                "source",
                                "de",
                                "zone",
                                "NO",
                                "keyFile",
                                folder.resolve("key").toString(),
                                "forecast",
                                "true",
                                "period",
                                "5400s",
                                "selector",
                                "a=b,c=d")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            type: promethus                                        | sources[0].type is "promethus"
            type: energy-charts, cluster: a                        | sources[0].zone is missing
            PRICES, cluster: a, priod: 5m                          | Write "period"
            PRICES, cluster: a, period: 60                         | from 1s to 24h
            PRICES, cluster: a, period: 0s                         | from 1s to 24h
            PRICES                                                 | it needs cluster or selector
            PRICES, cluster: a, selector: {}                       | selector is given with cluster
            PRICES, cluster: Edge                                  | sources[0].cluster is "Edge"
            PRICES, selector: {a: 'b,c'}                           | a label with a space, a comma or =
            PRICES, cluster: a, url: 'https://me:secret@host'      | sources[0].url is not valid
            PRICES, cluster: a, url: 'file:///etc'                 | sources[0].url is not valid
            type: electricity-maps, zone: DE, cluster: a, keyFile: secret           | names no file
            type: electricity-maps, zone: DE, cluster: a, keyFile: key, key: secret | key is not known
            type: uk-carbon-intensity, cluster: a, region: 19      | from 1 to 18
            type: uk-carbon-intensity, cluster: a, region:         | has an empty region
            type: uk-carbon-intensity, cluster: a, postcode: null  | has an empty postcode
            type: uk-carbon-intensity, cluster: a, region: ''      | sources[0].region
            type: electricity-maps, keyFile: key, cluster: a       | it needs zone or dataCenters
            type: electricity-maps, keyFile: key, dataCenters: eu-west-1    | dataCenters is not valid
            type: electricity-maps, keyFile: key, dataCenters: all, cluster: a | cluster is given with dataCenters
            PROM, cluster: a, query: up, metric: power.node, unit: W, kind: direct | sources[0].kind
            PROM, cluster: a                                       | it needs query or preset
            PROM, cluster: a, query: up                            | metric is missing
            PROM, cluster: a, query: up, metric: power.node        | has no valid unit
            PROM, cluster: a, query: up, metric: power.node, unit: kg | sources[0].unit is "kg"
            PROM, cluster: a, query: up, metric: service.errors    | sources[0].metric is
            PROM, cluster: a, preset: kepler, unit: kW             | unit is given with preset
            PROM, cluster: a, preset: kepler, user: me             | keyFile is missing
            PROM, cluster: a, preset: istio-p95                    | component is missing
            type: csv, file: key, metric: a.b, timeZone: Berlin    | name of a time zone
            """)
    void refusesWithPlaceAndCause(String settings, String problem) throws IOException {
        String entry = settings.replace("PRICES", "type: energy-charts, zone: FR")
                .replace("PROM", "type: prometheus, url: 'http://127.0.0.1:1'");
        assertThat(read("sources:\n- {name: one, " + entry + "}").sentences())
                .singleElement()
                .asString()
                .contains("sources.yaml, line 2", problem)
                .doesNotContain("secret");
    }

    @Test
    void refusesRepeatedAndReservedNames() throws IOException {
        String rest = ", type: uk-carbon-intensity, cluster: a}\n";
        assertThat(read("sources:\n- {name: a" + rest + "- {name: a" + rest + "- {name: declared" + rest)
                        .problems())
                .extracting(Problem::path)
                .containsExactly("sources[1].name", "sources[2].name");
    }

    @Test
    void refusesWhatIsNoListOfSources() throws IOException {
        assertThat(MetricSourceFileReader.read(folder).sentences())
                .singleElement()
                .asString()
                .contains("is no file");
        assertThat(read("- name: a").sentences()).singleElement().asString().contains("must be an object");
        assertThat(read("source: []").problems()).extracting(Problem::path).containsExactly("source", "sources");
    }

    @Test
    void acceptsTheExamplesOfTheManualWhichNamesEverySetting() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/sources.md"));
        for (String file : List.of("token", "maps-key", "tariff.csv")) {
            Files.createFile(folder.resolve(file));
        }
        Set<String> kamelets = new HashSet<>();
        for (MatchResult example : Pattern.compile("(?s)```yaml\n(sources:.*?)```")
                .matcher(page)
                .results()
                .toList()) {
            read(example.group(1)).orElseThrow().forEach(source -> kamelets.add(source.kamelet()));
        }
        for (MetricSourceType type : MetricSourceType.values()) {
            assertThat(kamelets).contains(type.kamelet());
            type.definition()
                    .path("properties")
                    .fieldNames()
                    .forEachRemaining(name -> assertThat(page).containsAnyOf("`" + name, name + ": "));
        }
    }
}
