package io.qonnect.admission.tenant;

import io.qonnect.demand.ApplicationDemand;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The share of a tenant's quota that applications can ask for, as {@link ApplicationDemand} estimates it. A component
 * that runs in two clusters during a move counts once, because the tenant does not decide on moves.
 */
public record QuotaUsage(int components, long cpuMillis, long memoryBytes, long storageBytes) {
    public static final QuotaUsage NONE = new QuotaUsage(0, 0, 0, 0);

    private static final long MIB = 1024 * 1024;

    public static QuotaUsage of(ApplicationSpec spec) {
        return of(List.of(ApplicationDemand.of(spec)));
    }

    /** Returns the total usage of the applications of one namespace. Deleted ones count as nothing. */
    public static QuotaUsage of(Stream<Wish> wishes) {
        return of(wishes.flatMap(wish -> wish.wanted().stream())
                .map(ApplicationDemand::of)
                .toList());
    }

    /** Returns the total usage of the applications of one namespace. */
    public static QuotaUsage of(Collection<ApplicationDemand> applications) {
        QuotaAmount total = ApplicationDemand.total(applications);
        int components = applications.stream()
                .mapToInt(application -> application.components().size())
                .sum();
        return new QuotaUsage(components, total.cpuMillis(), total.memoryBytes(), total.storageBytes());
    }

    /** Returns the usage of pods and claims, which belong to no further component. */
    static QuotaUsage of(QuotaAmount demand) {
        return new QuotaUsage(0, demand.cpuMillis(), demand.memoryBytes(), demand.storageBytes());
    }

    public QuotaUsage plus(QuotaUsage other) {
        return new QuotaUsage(
                components + other.components,
                sum(cpuMillis, other.cpuMillis),
                sum(memoryBytes, other.memoryBytes),
                sum(storageBytes, other.storageBytes));
    }

    /** Adds with saturation, so that huge requests cannot overflow to a small sum. */
    private static long sum(long one, long other) {
        return one < 0 || other < 0 || one + other < 0 ? Long.MAX_VALUE : one + other;
    }

    /** Returns CPU as Kubernetes writes it. */
    public static String cpu(long millis) {
        return millis % 1000 == 0 ? Long.toString(millis / 1000) : millis + "m";
    }

    /** Returns memory or storage as Kubernetes writes it, without rounding. */
    public static String memory(long bytes) {
        if (bytes == 0 || bytes % MIB != 0) {
            return Long.toString(bytes);
        }
        return bytes % (1024 * MIB) == 0 ? bytes / (1024 * MIB) + "Gi" : bytes / MIB + "Mi";
    }
}
