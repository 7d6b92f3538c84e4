package io.qonnect.cli.render;

import java.util.Arrays;

/** A chart of one line, made of block characters. */
public final class Sparkline {
    private static final String LEVELS = "·▁▂▃▄▅▆▇█";

    private Sparkline() {}

    /**
     * Draws values between two bounds. Each character shows the mean of the values that it covers; a dot means exactly
     * the lower bound.
     */
    public static String of(double[] values, double low, double high, int maxCharacters) {
        int width = Math.min(maxCharacters, values.length);
        StringBuilder line = new StringBuilder();
        for (long i = 0; i < width; i++) {
            double mean = Arrays.stream(
                            values, (int) (i * values.length / width), (int) ((i + 1) * values.length / width))
                    .average()
                    .orElse(low);
            int top = LEVELS.length() - 1;
            int level = high > low ? (int) Math.ceil((mean - low) / (high - low) * top) : 0;
            line.append(LEVELS.charAt(Math.max(0, Math.min(top, level))));
        }
        return line.toString();
    }
}
