package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.problem.ReadResult;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how the fields {@code spread} and {@code rollout} are read, and what a mistake in them is answered with. */
class SpreadReaderTest {
    private static ReadResult<Application> read(String spread, String rollout) {
        return ApplicationReader.read(Texts.bytes(
                Texts.minimal().replace("#component", "spread: " + spread).replace("#spec", "rollout: " + rollout)));
    }

    private static ApplicationSpec spec(String spread, String rollout) {
        return read(spread, rollout).orElseThrow().spec();
    }

    @Test
    void readsANumberAndALabel() {
        assertThat(spec("{clusters: 3, across: topology.kubernetes.io/zone}", "null")
                        .components()
                        .get(0)
                        .spread())
                .isEqualTo(Spread.over(3, "topology.kubernetes.io/zone"));
        assertThat(spec("{clusters: 1}", "null").rollout()).isNull();
    }

    @Test
    void readsAllWithOverrides() {
        assertThat(spec("{clusters: All, overrides: [{matchLabels: {size: large}, replicas: 4}]}", "null")
                        .components()
                        .get(0)
                        .spread())
                .isEqualTo(Spread.all(List.of(new Spread.ReplicaOverride(Map.of("size", "large"), 4))));
    }

    @Test
    void fillsTheDefaultsOfARollout() {
        assertThat(spec("{clusters: 2}", "{}").rollout())
                .isEqualTo(spec("{clusters: 2}", "{waves: [1, 25%], soak: 5m, onFailure: Rollback}")
                        .rollout())
                .isEqualTo(new RolloutSpec(
                        List.of(new RolloutSpec.Wave(1, false, Map.of()), new RolloutSpec.Wave(25, true, Map.of())),
                        300,
                        RolloutSpec.OnFailure.Rollback,
                        null));
    }

    @Test
    void doesNotCountTheLastWaveTwice() {
        assertThat(spec("{clusters: 2}", "{waves: [1, '25 %', 100%]}")).isEqualTo(spec("{clusters: 2}", "{}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            3                                    | TYPE               |            | Write spread: {clusters: 3}
            all                                  | TYPE               |            | Write spread: {clusters: All}
            {across: zone}                       | MISSING            | .clusters  | Write clusters: 2
            {clusters: all}                      | VALUE              | .clusters  | Write clusters: All
            {clusters: ALL}                      | VALUE              | .clusters  | Write clusters: All
            {clusters: '*'}                      | VALUE              | .clusters  | Write clusters: All
            {clusters: '3'}                      | VALUE              | .clusters  | Write clusters: 3
            {clusters: 0}                        | VALUE              | .clusters  | Write replicas: 0
            {clusters: 9}                        | VALUE              | .clusters  | placement.clusterAffinity
            {clusters: 99999999999}              | VALUE              | .clusters  | placement.clusterAffinity
            {clusters: 2.5}                      | VALUE              | .clusters  | Write such a number
            {clusters: [a, b]}                   | TYPE               | .clusters  | placement.clusterAffinity
            {clusters: 2, acros: zone}           | UNKNOWN_FIELD      | .acros     | across
            {clusters: 2, standby: 1}            | UNKNOWN_FIELD      | .standby   | Remove it
            {clusters: 2, across: 'zone, rack'}  | NAME               | .across    | across: zone
            {clusters: All, across: zone}        | CANNOT_BE_SPREAD   | .across    | Remove across
            {clusters: 2, overrides: [{matchLabels: {a: b}, replicas: 2}]}    | CANNOT_BE_SPREAD | .overrides | clusters: All
            {clusters: All, overrides: [{matchLabels: {}, replicas: 2}]}      | VALUE   | .overrides[0].matchLabels | field replicas
            {clusters: All, overrides: [{matchLabels: {a: b}}]}               | MISSING | .overrides[0].replicas | how many replicas
            {clusters: All, overrides: [{matchLabels: {a: b}, replicas: -1}]} | VALUE   | .overrides[0].replicas | such a number
            """)
    void refusesABadSpread(String spread, String code, @Nullable String path, String fix) {
        assertRefused(read(spread, "null"), code, "spec.components[0].spread" + (path == null ? "" : path), fix);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {waves: []}                          | VALUE     | waves     | waves: [100%]
            {waves: 3}                           | TYPE      | waves     | waves: [1, 25%]
            {waves: [0]}                         | VALUE     | waves[0]  | waves: [1, 25%]
            {waves: [0%]}                        | VALUE     | waves[0]  | waves: [1, 25%]
            {waves: [1, 101%]}                   | VALUE     | waves[1]  | waves: [1, 25%]
            {waves: [12.5%]}                     | VALUE     | waves[0]  | waves: [1, 25%]
            {waves: [0.25]}                      | VALUE     | waves[0]  | Write 25%
            {waves: ['2']}                       | VALUE     | waves[0]  | without quotes
            {waves: [null]}                      | TYPE      | waves[0]  | waves: [1, 25%]
            {waves: [{matchLabels: {}}]}         | VALUE     | waves[0].matchLabels | ring: lab
            {maxFailures: -1}                    | VALUE     | maxFailures | 2%
            {maxFailures: 0.5%}                  | VALUE     | maxFailures | 2%
            {maxFailures: [1]}                   | TYPE      | maxFailures | 2%
            {waves: [1, 1]}                      | VALUE     | waves[1]  | totals
            {waves: [50%, 3, 25%]}               | VALUE     | waves[2]  | totals
            {waves: [100%, 3]}                   | VALUE     | waves[1]  | totals
            {waves: [1,2,3,4,5,6,7,8,9,10,11]}   | TOO_LARGE | waves     | fewer
            {soak: 5}                            | UNIT      | soak      | units
            {soak: 5 min}                        | UNIT      | soak      | soak: "5m"
            {onFailure: rollback}                | VALUE     | onFailure | Rollback
            {onFailure: Abort}                   | VALUE     | onFailure | onFailure: Rollback
            """)
    void refusesABadRollout(String rollout, String code, String path, String fix) {
        assertRefused(read("{clusters: 2}", rollout), code, "spec.rollout." + path, fix);
    }

    static void assertRefused(ReadResult<Application> read, String code, String path, String fix) {
        assertThat(read.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo(code);
            assertThat(problem.path()).isEqualTo(path);
            assertThat(problem.line()).isPositive();
            assertThat(problem.fix()).contains(fix);
        });
    }
}
