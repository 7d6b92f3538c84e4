package io.qonnect.cli.command.login;

import io.qonnect.cli.console.Console;
import io.qonnect.kb.problem.SafeText;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Opens addresses in the user's browser. */
final class BrowserOpener {
    private BrowserOpener() {}

    /** Returns the program that opens a browser; empty = this seems to be a machine without one, such as a server reached by SSH. */
    static Optional<String> program(Map<String, String> environment, String operatingSystem) {
        Predicate<String> isSet = name -> !environment.getOrDefault(name, "").isBlank();
        if (isSet.test("BROWSER")) {
            return Optional.ofNullable(environment.get("BROWSER"));
        }
        if (operatingSystem.startsWith("Mac")) {
            return isSet.test("SSH_CONNECTION") ? Optional.empty() : Optional.of("open");
        }
        return isSet.test("DISPLAY") || isSet.test("WAYLAND_DISPLAY") ? Optional.of("xdg-open") : Optional.empty();
    }

    /** Starts the program, and does not wait for it. */
    static void open(String program, String address, Console console) {
        try {
            new ProcessBuilder(program, address)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            console.message(SafeText.quoted(program) + " cannot be started, so open the address yourself.");
        }
    }
}
