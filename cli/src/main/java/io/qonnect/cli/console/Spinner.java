package io.qonnect.cli.console;

import io.qonnect.client.text.DisplayFormatter;
import java.io.PrintWriter;
import java.time.Duration;

/** A spinner for operations that take longer than a second. It is drawn on terminals only. */
public final class Spinner implements AutoCloseable {
    private static final long DELAY_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long FRAME_MILLIS = 100;
    private static final String FRAMES = "|/-\\";
    private static final String CLEAR = "\r\u001b[K";
    /** Turns off line wrapping. If a text wrapped over several rows, only its last row would be cleared. */
    private static final String NO_WRAP = "\u001b[?7l";

    private static final String WRAP = "\u001b[?7h";
    private static final int WIDTH = 100;

    private final PrintWriter out;
    private final boolean terminal;
    private final long startNanos = System.nanoTime();
    private String text;
    private boolean drawn;
    private boolean closed;

    private Spinner(PrintWriter out, boolean terminal, String text) {
        this.out = out;
        this.terminal = terminal;
        this.text = text;
    }

    /**
     * Starts a spinner, which turns until it is closed.
     *
     * @param out standard error
     * @param text what is in progress
     */
    public static Spinner start(PrintWriter out, boolean terminal, String text) {
        Spinner spinner = new Spinner(out, terminal, text);
        if (terminal) {
            Thread thread = new Thread(spinner::spin, "spinner");
            thread.setDaemon(true);
            thread.start();
        }
        return spinner;
    }

    /**
     * Changes the text. A terminal shows the text beside the spinner; without a terminal the text is printed as a line.
     */
    public void update(String what) {
        update(what, what);
    }

    /**
     * Shows progress. On a terminal, {@code what} replaces the text beside the spinner. In a pipe or file,
     * {@code newText} is printed as a line unless it is empty.
     */
    public synchronized void update(String what, String newText) {
        text = what;
        if (!terminal && !newText.isEmpty()) {
            printLine(newText);
        }
    }

    /** Prints a line that the spinner does not overwrite. */
    public synchronized void printLine(String line) {
        clear();
        out.println(line);
        out.flush();
    }

    /** Clears the spinner from the terminal, then runs code that prints to standard output. */
    public synchronized void pauseFor(Runnable print) {
        clear();
        print.run();
    }

    private synchronized void spin() {
        try {
            while (!closed) {
                long spent = System.nanoTime() - startNanos;
                if (spent >= DELAY_NANOS) {
                    out.print(frame(spent, text));
                    out.flush();
                    drawn = true;
                }
                wait(FRAME_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the frame to draw after the given elapsed time. Each frame overwrites the previous frame. */
    static String frame(long spentNanos, String text) {
        long millis = spentNanos / 1_000_000;
        char sign = FRAMES.charAt((int) (millis / FRAME_MILLIS % FRAMES.length()));
        String line = sign + " " + DisplayFormatter.plain(text);
        String shown = line.length() > WIDTH ? line.substring(0, WIDTH - 3) + "..." : line;
        return CLEAR + NO_WRAP + shown + WRAP;
    }

    private void clear() {
        if (drawn) {
            out.print(CLEAR);
            out.flush();
            drawn = false;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
        clear();
    }
}
