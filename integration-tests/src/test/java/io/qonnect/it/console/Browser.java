package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.logging.Level;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** A headless Chromium that reaches only 127.0.0.1. Tests find elements by their visible text, as a person would. */
public final class Browser implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /**
     * A script that finds a link or button by its name. If a modal dialog is open, only that dialog is searched,
     * because the user cannot reach the rest of the page.
     */
    private static final String FIND = """
            const scope = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document;
            return [...scope.querySelectorAll('a, button, summary')].find((one) => !one.disabled && one.checkVisibility()
                && (one.getAttribute('aria-label') ?? one.innerText).trim().startsWith(arguments[0]));
            """;

    /**
     * A script that lets the next click reach only the given element. The driver clicks at a position, from which a part of the page
     * that has just loaded may have pushed the element away.
     */
    private static final String AIM = """
            window.aimedAt = arguments[0];
            window.guardClick ??= (event) => {
                if (window.aimedAt?.contains(event.target)) window.aimedAt = null;
                if (window.aimedAt) {
                    event.preventDefault();
                    event.stopPropagation();
                }
            };
            addEventListener('click', window.guardClick, true);
            """;

    private static final String AXE = """
            axe.run({resultTypes: ['violations']}).then(({violations}) => arguments[0](violations
                .filter(({impact}) => impact === 'serious' || impact === 'critical')
                .flatMap(({id, nodes}) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`))));
            """;

    private static final String TOO_WIDE = """
            return [...document.querySelectorAll('body *')].filter((one) => one.getBoundingClientRect().right > document.documentElement.clientWidth)
                .slice(0, 5).map((one) => one.outerHTML.slice(0, 200));
            """;

    private final ChromeDriver driver;

    /** Starts the browser. Skips the test where Chromium is missing, except when {@code CI} is set. */
    public Browser() {
        Optional<File> chromium = program("chromium");
        Optional<File> chromedriver = program("chromedriver");
        assumeTrue(
                System.getenv("CI") != null || (chromium.isPresent() && chromedriver.isPresent()),
                "chromium and chromedriver are not on the PATH");
        ChromeOptions options = new ChromeOptions()
                .setBinary(chromium.orElseThrow())
                .addArguments(
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--window-size=1440,1000",
                        "--force-prefers-reduced-motion",
                        "--no-proxy-server",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "--disable-background-networking",
                        "--disable-component-update");
        options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, Level.SEVERE.getName()));
        // The driver's path is given explicitly, so that Selenium does not download a driver.
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(chromedriver.orElseThrow())
                        .build(),
                options);
    }

    private static Optional<File> program(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .map(Path::toFile)
                .findFirst();
    }

    public ChromeDriver driver() {
        return driver;
    }

    public void open(String address) {
        driver.get(address);
    }

    /** Waits for an enabled link or button whose name starts with the given text, and clicks the first match. */
    public void click(String name) {
        patiently().untilAsserted(() -> {
            Object found = run(FIND, name);
            assertThat(found).as("%s in: %s", name, text("body")).isNotNull();
            WebElement element = (WebElement) Objects.requireNonNull(found);
            run(AIM, element);
            element.click();
            assertThat(run("return !window.aimedAt"))
                    .as("the click has reached %s", name)
                    .isEqualTo(true);
        });
    }

    public WebElement element(String selector) {
        return patiently().until(() -> driver.findElement(By.cssSelector(selector)), WebElement::isDisplayed);
    }

    /** Selects an option of a list. */
    public void choose(String list, String value) {
        patiently()
                .untilAsserted(() -> driver.findElement(By.cssSelector(list + " option[value='" + value + "']"))
                        .click());
    }

    /** Presses keys, wherever the focus is. */
    public void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Puts a text into a field at once, as pasting does. */
    public void paste(String selector, String text) {
        patiently().untilAsserted(() -> element(selector).click());
        run("document.activeElement.select()");
        driver.executeCdpCommand("Input.insertText", Map.of("text", text));
    }

    /** Returns the visible text of all elements that match, with single spaces. */
    public String text(String selector) {
        return String.valueOf(run(
                        "return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText).join(' ')",
                        selector))
                .replaceAll("\\s+", " ");
    }

    /** Waits until the elements that match the selector contain all of the given texts. */
    public void awaitText(String selector, String... texts) {
        patiently()
                .untilAsserted(() -> assertThat(text(selector))
                        .as("%s in: %s", selector, text("body"))
                        .contains(texts));
    }

    public long count(String selector) {
        return (long) number("return document.querySelectorAll(arguments[0]).length", selector);
    }

    public @Nullable Object run(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    public double number(String script, Object... arguments) {
        return ((Number) Objects.requireNonNull(run(script, arguments))).doubleValue();
    }

    /** Sets the width of the page in pixels; 0 = the width of the window. */
    public void width(int pixels) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", pixels, "height", 0, "deviceScaleFactor", 0, "mobile", false));
    }

    /** Asserts that axe-core has no serious finding on the loaded page, and that it needs no scrolling sideways. */
    public void assertAccessible() {
        patiently().until(() -> count(".loading, [aria-busy=true]") == 0);
        if (Boolean.TRUE.equals(run("return !window.axe"))) {
            run(axeScript());
        }
        assertThat((List<?>) driver.executeAsyncScript(AXE))
                .as(driver.getCurrentUrl())
                .isEmpty();
        assertThat(number("return document.documentElement.scrollWidth - document.documentElement.clientWidth"))
                .as(() -> "overflow of " + driver.getCurrentUrl() + ", by " + run(TOO_WIDE))
                .isZero();
    }

    private static String axeScript() {
        try (InputStream in = Objects.requireNonNull(Browser.class.getResourceAsStream("/axe.min.js"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /**
     * Returns the exceptions and Content Security Policy violations since the last call. Failed requests are not
     * included.
     */
    public List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .filter(message -> !message.contains("Failed to load resource"))
                .toList();
    }

    /** Returns a wait that tolerates a changing page, on which an element may be missing or covered for a moment. */
    public ConditionFactory patiently() {
        return await().atMost(PATIENCE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(WebDriverException.class);
    }

    @Override
    public void close() {
        driver.quit();
    }
}
