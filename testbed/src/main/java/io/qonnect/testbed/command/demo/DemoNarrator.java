package io.qonnect.testbed.command.demo;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.Spinner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prints each step of the demonstration when it ends. A status line, which is updated in place, shows what the
 * demonstration is waiting for.
 */
final class DemoNarrator {
    private final Console console;
    private final boolean verbose;
    private @Nullable Spinner spinner;
    private int steps;

    DemoNarrator(Console console, boolean verbose) {
        this.console = console;
        this.verbose = verbose;
    }

    /** Runs the scenario, and shows the status line while the scenario runs. */
    List<StepResult> narrate(DemoScenario scenario) throws InterruptedException {
        console.message("");
        try (Spinner live = console.spinner("waiting for the clusters")) {
            spinner = live;
            return scenario.run();
        } finally {
            spinner = null;
        }
    }

    /** Shows the current activity in the status line. Without a terminal, the text is printed only in verbose mode. */
    void status(String text) {
        if (spinner != null) {
            spinner.update(text, verbose ? DemoOutputFormatter.fit(text) : "");
        }
    }

    void warn(String text) {
        print(() -> console.message(DemoOutputFormatter.fit(text)));
    }

    void stepEnded(StepResult result) {
        steps++;
        print(() -> console.data(DemoOutputFormatter.step(steps, result, verbose)));
    }

    private void print(Runnable output) {
        if (spinner == null) {
            output.run();
        } else {
            spinner.pauseFor(output);
        }
    }
}
