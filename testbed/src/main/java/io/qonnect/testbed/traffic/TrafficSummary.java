package io.qonnect.testbed.traffic;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * Summary of the requests in a time span.
 *
 * @param asked number of requests
 * @param failed failed requests, oldest first
 * @param longestSilence longest time without a good response
 * @param silentFrom when that time began, as {@link System#nanoTime()}
 * @param slowest durations of the slowest good responses, in descending order
 */
public record TrafficSummary(
        int asked, List<RequestResult> failed, Duration longestSilence, long silentFrom, List<Duration> slowest) {
    private static final int SLOWEST = 5;

    /**
     * Summarizes requests.
     *
     * @param answers results of all requests that were due from {@code from} to {@code to}, in any order
     */
    static TrafficSummary of(List<RequestResult> answers, long from, long to) {
        List<RequestResult> good = answers.stream()
                .filter(RequestResult::isGood)
                .sorted(Comparator.comparingLong(RequestResult::end))
                .toList();
        long silence = 0;
        long silentFrom = from;
        long last = from;
        for (long end : LongStream.concat(good.stream().mapToLong(RequestResult::end), LongStream.of(to))
                .toArray()) {
            if (end - last > silence) {
                silence = end - last;
                silentFrom = last;
            }
            last = Math.max(last, end);
        }
        return new TrafficSummary(
                answers.size(),
                answers.stream()
                        .filter(answer -> !answer.isGood())
                        .sorted(Comparator.comparingLong(RequestResult::at))
                        .toList(),
                Duration.ofNanos(silence),
                silentFrom,
                good.stream()
                        .map(answer -> Duration.ofNanos(answer.nanos()))
                        .sorted(Comparator.reverseOrder())
                        .limit(SLOWEST)
                        .toList());
    }

    /** Formats the summary as one line, with the first failure. */
    public String text() {
        String text = String.format(
                Locale.ROOT,
                "%d of %d requests failed, longest without an answer %.1f s, slowest answer %.2f s",
                failed.size(),
                asked,
                longestSilence.toMillis() / 1000.0,
                slowest.isEmpty() ? 0 : slowest.get(0).toMillis() / 1000.0);
        return failed.isEmpty()
                ? text
                : text + "; first failure at " + failed.get(0).text();
    }
}
