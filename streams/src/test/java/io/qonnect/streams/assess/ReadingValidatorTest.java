package io.qonnect.streams.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.CarbonKind;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadingValidatorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        metric: carbon, value: 5 g/kWh                 | direct | Direct
        metric: carbon, value: 5 g/kWh, kind: marginal | direct | Marginal
        metric: carbon, value: 5 g/kWh                 | future |
        metric: carbon, value: 5 g/kWh                 |        |
        metric: power.node, value: 5 W                 | direct |
        """)
    void takesTheKindOfCarbonFromTheFieldOrElseTheHeader(
            String fields, @Nullable String header, @Nullable CarbonKind kind) {
        byte[] record = ("{cluster: a, source: grid, " + fields + "}").getBytes(StandardCharsets.UTF_8);
        assertThat(new ReadingValidator()
                        .check(0, Instant.EPOCH, record, header)
                        .map(ReadingValidator.CheckedReading::reading)
                        .orElseThrow()
                        .kind())
                .isEqualTo(kind);
    }
}
