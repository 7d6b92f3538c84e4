package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a click reaches its element on a page that changes under the pointer, as the console does while it loads. */
@Tag("slow")
class BrowserIT {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "once('mousemove', () => wanted.style.marginTop = '200px')",
                "once('mousedown', () => wanted.style.marginTop = '200px')",
                "once('mousemove', () => wanted.before(other))",
                "once('mousedown', () => wanted.replaceWith(wanted.cloneNode(true)))"
            })
    void clicksOnlyTheNamedButtonOnce(String change) {
        try (Browser browser = new Browser()) {
            browser.open("about:blank");
            browser.run("""
                    document.body.innerHTML = `<button id=wanted onclick="log.append('wanted')">Wanted</button>
                        <button id=other onclick="log.append('other')">Another</button><p id=log></p>`;
                    window.once = (event, change) => wanted.addEventListener(event, change, {once: true});
                    """);
            browser.run(change);

            browser.click("Wanted");

            assertThat(browser.text("#log")).isEqualTo("wanted");
        }
    }
}
