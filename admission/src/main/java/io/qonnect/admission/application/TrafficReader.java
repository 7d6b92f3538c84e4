package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.StatedTraffic;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.quantity.DataRateParser;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reading.TrafficDirection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the field {@code traffic} of an entry of {@code connectivity}. */
final class TrafficReader {
    static final String FIELD = "traffic";

    private static final String REQUESTS = TrafficDirection.requests.name();
    private static final String RESPONSES = TrafficDirection.responses.name();

    private final ValueChecks checks;

    TrafficReader(ValueChecks checks) {
        this.checks = checks;
    }

    /** Returns the traffic that an entry states; null = the entry states none, or a problem was recorded. */
    @Nullable
    StatedTraffic read(LocatedValue entry) {
        LocatedValue at = entry.field(FIELD).orElse(null);
        if (at == null) {
            return null;
        }
        if (!at.value().isObject()) {
            return rate(at).map(total -> new StatedTraffic(total, null, null)).orElse(null);
        }
        checks.fields(at, List.of(REQUESTS, RESPONSES), List.of());
        if (at.fields().isEmpty()) {
            checks.add(at.missing(RESPONSES, "Write requests, responses or both, such as responses: 20 GB/day"));
        }
        return new StatedTraffic(
                null,
                at.field(REQUESTS).flatMap(this::rate).orElse(null),
                at.field(RESPONSES).flatMap(this::rate).orElse(null));
    }

    private Optional<StatedTraffic.Rate> rate(LocatedValue at) {
        String fix = "Write " + at.key() + ": 20 GB/day or the like";
        if (at.value().isContainerNode()) {
            checks.add(at.wrong(ErrorCodes.TYPE, "it must be an amount of data per time", fix));
            return Optional.empty();
        }
        String text = at.value().asText();
        ParsedQuantity<Double> parsed = DataRateParser.parse(text);
        if (!parsed.isOk()) {
            checks.add(at.problem(ErrorCodes.UNIT, parsed.found(), parsed.allowed(), fix));
        }
        return parsed.value().map(bytes -> new StatedTraffic.Rate(bytes, text));
    }
}
