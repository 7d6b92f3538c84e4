package io.qonnect.kb.reading;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.quantity.Amount;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LenientMetricValueParserTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cost.node           | $0.10/h            | 0.1 USD/h
            cost.node           | -$0.10 per hour    | -0.1 USD/h
            cost.node           | 0,10 €/h           | 0.1 EUR/h
            cost.node           | CHF 73/month       | 0.1 CHF/h
            cost.node           | -0.01 EUR/h        | -0.01 EUR/h
            energy.price        | 12 ct/kWh          | 0.12 EUR/kWh
            energy.price        | 24.5p/kWh          | 0.245 GBP/kWh
            energy.price        | −3,5\u00a0€/MWh   | -0.0035 EUR/kWh
            energy.price        | 1.0E-4 eur / MWh   | 0.0000001 EUR/kWh
            exchange.rate       | 0.92 EUR/USD       | 0.92 EUR/USD
            carbon.intensity    | 312 gCO₂eq/kWh     | 312 gCO2eq/kWh
            carbon.intensity    | 1000 lb/MWh        | 453.59237 gCO2eq/kWh
            power.node          | 1,5 kW             | 1500 W
            power.node          | 2.4\u00a0W         | 2.4 W
            water.usage         | 1.8 l/kWh          | 1.8 l/kWh
            room.temperature    | -4 °C              | -4 °C
            queue.length        | 7                  | 7
            service.errors      | 1.5 %              | 0.015 ratio
            service.latency.p95 | 0.25 s             | 250 ms
            """)
    void readsValuesAsPeopleWriteThem(String metric, String text, String normal) {
        assertThat(LenientMetricValueParser.parse(metric, text).value().map(Amount::text))
                .contains(normal);
        assertThat(LenientMetricValueParser.parse(metric, normal).value().map(Amount::text))
                .contains(normal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cost.node        | 0.10          | a number without a unit
            cost.node        | 1,500 EUR/h   | a price per hour
            cost.node        | 1 XYZ/h       | a price per hour
            cost.node        | 1.2. EUR/h    | a price per hour
            cost.node        | -$-1/h        | a price per hour
            cost.node        | 1e999 EUR/h   | a price per hour
            energy.price     | 12 ct         | a price per kWh or MWh
            exchange.rate    | 0 EUR/USD     | above 0
            carbon.intensity | -1 g/kWh      | negative
            service.errors   | 101 %         | a share from 0 to 100 %
            water.usage      | much          | a number
            """)
    void saysWhatIsWrong(String metric, String text, String problem) {
        assertThat(LenientMetricValueParser.parse(metric, text).problem()).contains(problem);
    }
}
