package io.qonnect.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Gauges of the keys that open sealed Secrets. A process keeps its keys when their file is lost, so only these show the loss before a restart. */
public final class KeyFileGauges {
    private KeyFileGauges() {}

    /** Registers the gauges of a process that has a key file. Each scrape calls the suppliers. */
    public static void register(IntSupplier keys, BooleanSupplier usable) {
        Gauge.builder("qonnect.sealing.keys", keys::getAsInt)
                .description("Keys with which the process can open sealed values")
                .register(Metrics.globalRegistry);
        Gauge.builder("qonnect.sealing.key.file.usable", () -> usable.getAsBoolean() ? 1 : 0)
                .description("Whether the key file exists and has keys")
                .register(Metrics.globalRegistry);
    }
}
