package io.qonnect.testbed.simulation;

import java.util.List;
import java.util.SplittableRandom;

/** The random choices of one run. */
public final class Dice {
    private final SplittableRandom random;

    public Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    public <T> T oneOf(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    /** Returns a number from a range that includes both of its ends. */
    public int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }
}
