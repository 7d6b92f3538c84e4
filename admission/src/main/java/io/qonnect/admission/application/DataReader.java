package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.admission.manifest.ManifestReader;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.application.DataSpec.MoveFor;
import io.qonnect.kb.data.DataPermit;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.problem.ErrorCodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads a component's field {@code data}, by which the data in its claims moves with it. */
final class DataReader {
    private static final Map<String, MoveFor> CAUSES =
            new TreeMap<>(Map.of("Need", MoveFor.Need, "Gain", MoveFor.Gain));

    private final ValueChecks checks;
    private final TimeSpanReader spans;

    DataReader(ValueChecks checks) {
        this.checks = checks;
        this.spans = new TimeSpanReader(checks);
    }

    /** Returns the settings of a component; empty when it has none, or its store is refused. */
    Optional<DataSpec> read(LocatedValue component) {
        return component.field("data").filter(this::isObject).flatMap(this::settings);
    }

    /** Returns an object of a component with {@code data}, ready to apply: its pods start only with the permit. */
    static JsonNode withPermit(Manifest object, ComponentKey component) {
        return object.kind().movesWithData() ? DataPermit.addTo(object.object(), component) : object.object();
    }

    private boolean isObject(LocatedValue at) {
        if (!at.value().isObject()) {
            checks.add(at.wrong(
                    ErrorCodes.TYPE,
                    "it must be an object",
                    "Write data: {store: NAME}, with the name of the Secret that leads to an object store"));
        }
        return at.value().isObject();
    }

    private Optional<DataSpec> settings(LocatedValue at) {
        at.field("failover")
                .ifPresent(failover -> checks.add(failover.problem(
                        ErrorCodes.FIELD_NOT_ENFORCED,
                        "is not supported",
                        "data follows only planned moves, and a component whose cluster is lost waits for that cluster",
                        "Remove it, and back the data up with the tools of its program")));
        checks.fields(at.without("failover"), List.of("store", "maxPause", "keepOld", "moveFor"), List.of());
        long maxPause = at.field("maxPause").flatMap(this::maxPause).orElse(DataSpec.DEFAULT_MAX_PAUSE_SECONDS);
        long keepOld = at.field("keepOld").map(spans::seconds).orElse(DataSpec.DEFAULT_KEEP_OLD_SECONDS);
        MoveFor moveFor = at.field("moveFor")
                .flatMap(cause -> checks.oneOf(cause, CAUSES))
                .orElse(MoveFor.Need);
        return checks.required(at, "store", "Write the name of the Secret with the object store's address and keys")
                .flatMap(this::store)
                .map(store -> new DataSpec(store, maxPause, keepOld, moveFor));
    }

    /** Reads the Secret's name. A refused value is not quoted, because it may be an address with keys in it. */
    private Optional<String> store(LocatedValue at) {
        if (at.value().isTextual() && ManifestReader.isSubdomain(at.value().textValue())) {
            return checks.text(at);
        }
        checks.add(at.problem(
                at.value().isTextual() ? ErrorCodes.NAME : ErrorCodes.TYPE,
                "is not the name of a Secret",
                "a name has at most 253 of a-z, 0-9, '-' and '.'",
                "Write the name of a Secret with the keys " + String.join(", ", DataSpec.REQUIRED_KEYS)));
        return Optional.empty();
    }

    private Optional<Long> maxPause(LocatedValue at) {
        Optional<Long> seconds = spans.read(at).map(Duration::toSeconds);
        if (seconds.isPresent() && seconds.get() < 1) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "it must be at least 1 s, since every move with data stops the component",
                    "Write maxPause: \"2m\", or remove data to keep the component in its cluster"));
            return Optional.empty();
        }
        return seconds;
    }
}
