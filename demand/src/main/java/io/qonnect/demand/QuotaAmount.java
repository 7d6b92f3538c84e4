package io.qonnect.demand;

import java.util.Collection;
import java.util.function.LongBinaryOperator;

/**
 * An amount of what a quota limits. Sums and products stop at {@link Long#MAX_VALUE}, so that a huge request cannot
 * overflow to a small one.
 *
 * @param cpuMillis requested CPU in thousandths of a core
 * @param storageBytes the size of the persistent volume claims
 * @param claims the number of persistent volume claims
 */
public record QuotaAmount(long pods, long cpuMillis, long memoryBytes, long storageBytes, long claims) {
    public static final QuotaAmount NONE = new QuotaAmount(0, 0, 0, 0, 0);

    /** Returns the most that these objects ask for together. */
    public static QuotaAmount of(Collection<ObjectDemand> objects) {
        return objects.stream().map(ObjectDemand::total).reduce(NONE, QuotaAmount::plus);
    }

    /** Returns the demand of one claim. */
    static QuotaAmount ofClaim(long bytes) {
        return new QuotaAmount(0, 0, 0, bytes, 1);
    }

    public QuotaAmount plus(QuotaAmount other) {
        return new QuotaAmount(
                sum(pods, other.pods),
                sum(cpuMillis, other.cpuMillis),
                sum(memoryBytes, other.memoryBytes),
                sum(storageBytes, other.storageBytes),
                sum(claims, other.claims));
    }

    public QuotaAmount times(long count) {
        return new QuotaAmount(
                product(pods, count),
                product(cpuMillis, count),
                product(memoryBytes, count),
                product(storageBytes, count),
                product(claims, count));
    }

    private static long sum(long one, long other) {
        return one > Long.MAX_VALUE - other ? Long.MAX_VALUE : one + other;
    }

    static long product(long amount, long count) {
        return count > 0 && amount > Long.MAX_VALUE / count ? Long.MAX_VALUE : amount * count;
    }

    /** Returns what this amount has above another, for each resource. */
    public QuotaAmount minus(QuotaAmount other) {
        return combine(other, (one, less) -> Math.max(0, one - less));
    }

    /** Returns the larger of the two amounts for each resource. */
    public QuotaAmount maxWith(QuotaAmount other) {
        return combine(other, Math::max);
    }

    /** Returns the smaller of the two amounts for each resource. */
    public QuotaAmount minWith(QuotaAmount other) {
        return combine(other, Math::min);
    }

    private QuotaAmount combine(QuotaAmount other, LongBinaryOperator both) {
        return new QuotaAmount(
                both.applyAsLong(pods, other.pods),
                both.applyAsLong(cpuMillis, other.cpuMillis),
                both.applyAsLong(memoryBytes, other.memoryBytes),
                both.applyAsLong(storageBytes, other.storageBytes),
                both.applyAsLong(claims, other.claims));
    }
}
