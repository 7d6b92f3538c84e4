package io.qonnect.gateway.hub;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metrics of a hub. Every gateway has them, and refreshes its gauges from its cache when it is scraped. */
public final class HubMetrics implements AutoCloseable {
    /** The reason of a resource whose status does not describe its generation yet. */
    private static final String UNSEEN = "Unseen";

    /** The role of a gateway in the hub. */
    public enum Step {
        watch,
        lease,
        reconcile
    }

    private final MeterRegistry registry;
    private final Supplier<Stream<HubResource>> resources;
    private final List<Meter> meters = new ArrayList<>();
    private final Map<Step, Counter> failures = new EnumMap<>(Step.class);
    private final MultiGauge counts;
    private final MultiGauge notReady;

    /**
     * Registers the metrics.
     *
     * @param resources the Application and Tenant resources
     * @param webhook null = the gateway serves none
     */
    public HubMetrics(
            MeterRegistry registry,
            BooleanSupplier isLeader,
            Supplier<Stream<HubResource>> resources,
            HubSettings.@Nullable Webhook webhook) {
        this.registry = registry;
        this.resources = resources;
        meters.add(Gauge.builder("qonnect.hub.leader", () -> isLeader.getAsBoolean() ? 1 : 0)
                .register(registry));
        if (webhook != null) {
            meters.add(Gauge.builder(
                            "qonnect.hub.certificate.expiry.timestamp.seconds",
                            () -> expiry(webhook.tls().resolve("tls.crt")))
                    .register(registry));
        }
        for (Step step : Step.values()) {
            failures.put(step, registry.counter("qonnect.hub.failures", "step", step.name()));
        }
        meters.addAll(failures.values());
        counts = MultiGauge.builder("qonnect.hub.resources").register(registry);
        notReady = MultiGauge.builder("qonnect.hub.resource.not.ready").register(registry);
    }

    public void countFailure(Step step) {
        Objects.requireNonNull(failures.get(step)).increment();
    }

    public synchronized void refresh() {
        Map<Tags, Integer> byCondition = new HashMap<>();
        List<MultiGauge.Row<?>> troubled = new ArrayList<>();
        resources.get().forEach(resource -> {
            boolean isTenant = resource.namespace().isEmpty();
            boolean seen = resource.status().observedGeneration() == resource.generation();
            ResourceHealth.Kind condition = seen ? resource.status().kind() : ResourceHealth.Kind.Reconciling;
            Tags tags = Tags.of("kind", isTenant ? "Tenant" : "Application", "condition", condition.name());
            byCondition.merge(tags, 1, Integer::sum);
            if (condition != ResourceHealth.Kind.Ready) {
                troubled.add(MultiGauge.Row.of(
                        tags.and(
                                "resource",
                                isTenant ? resource.name() : resource.id(),
                                "reason",
                                seen ? resource.status().reason() : UNSEEN),
                        1));
            }
        });
        counts.register(
                byCondition.entrySet().stream()
                        .<MultiGauge.Row<?>>map(count -> MultiGauge.Row.of(count.getKey(), count.getValue()))
                        .toList(),
                true);
        notReady.register(troubled);
    }

    /** Returns when a certificate expires, in seconds since 1970; 0 = the file cannot be read, which deserves the same alert. */
    private static long expiry(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return ((X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in))
                    .getNotAfter()
                    .toInstant()
                    .getEpochSecond();
        } catch (IOException | CertificateException unreadable) {
            return 0;
        }
    }

    @Override
    public synchronized void close() {
        meters.forEach(registry::remove);
        counts.register(List.of());
        notReady.register(List.of());
    }
}
