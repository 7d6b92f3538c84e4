package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/**
 * Measures the console's response times with the browser's own clock, and prints them. Only the page's download size is
 * asserted.
 */
public final class PageTimes {
    private static final int LOADS = 5;
    private static final int CHANGES = 40;

    /**
     * A script that defines {@code when(condition)}. That function returns a promise of the time of the first frame
     * after the condition becomes true.
     */
    private static final String WHEN = """
            window.when = (holds) => new Promise((resolve) => new MutationObserver((_, observer) => {
                if (!holds()) return;
                observer.disconnect();
                requestAnimationFrame(() => resolve(Date.now()));
            }).observe(document, {subtree: true, childList: true, characterData: true}));
            window.usable = when(() => document.querySelector('.tile'));
            """;

    private final Browser browser;
    private final String subject;

    public PageTimes(Browser browser, String subject) {
        this.browser = browser;
        this.subject = subject;
        browser.driver().executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", WHEN));
    }

    /** Loads the first page with an empty cache, several times. */
    public void firstPage(String address) {
        firstPage(address, ".tile");
    }

    /** Loads the first page in the same way, and counts its bytes once the element that comes last is there. */
    public void firstPage(String address, String lastElement) {
        List<Double> millis = new ArrayList<>();
        double bytes = 0;
        for (int i = 0; i < LOADS; i++) {
            browser.open("about:blank");
            browser.driver().executeCdpCommand("Network.clearBrowserCache", Map.of());
            browser.open(address);
            millis.add(browser.number("return usable.then((at) => at - performance.timeOrigin)"));
            browser.awaitText(".freshness", "Live");
            browser.element(lastElement);
            bytes = Math.max(
                    bytes,
                    browser.number(
                            "return performance.getEntries().reduce((sum, one) => sum + (one.transferSize ?? 0), 0)"));
        }
        print("first page of " + Math.round(bytes / 1000) + " kB is usable", millis);
        assertThat(bytes).isBetween(20_000.0, 150_000.0);
    }

    /** Makes changes one at a time, and waits after each change until the open page shows the expected text. */
    public void changes(IntConsumer change, IntFunction<String> text) {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < CHANGES; i++) {
            browser.run(
                    "const [text] = arguments; window.shown = when(() => document.body.textContent.includes(text))",
                    text.apply(i));
            long start = System.currentTimeMillis();
            change.accept(i);
            millis.add(browser.number("return shown") - start);
        }
        print("change to screen", millis);
    }

    private void print(String what, List<Double> millis) {
        List<Double> sorted = millis.stream().sorted().toList();
        System.out.printf(
                "[console] %s: %s: median %.0f ms, p95 %.0f ms of %d; load %.1f%n",
                subject,
                what,
                sorted.get(sorted.size() / 2),
                sorted.get((int) Math.ceil(0.95 * sorted.size()) - 1),
                sorted.size(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }
}
