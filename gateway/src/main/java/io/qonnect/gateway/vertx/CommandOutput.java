package io.qonnect.gateway.vertx;

import io.qonnect.kb.record.Json;
import io.vertx.core.Context;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.Writer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;

/** Sends the output of a command as lines of JSON. A writer waits until the connection has taken each line, so a slow client slows its command down and fills no memory. */
final class CommandOutput {
    private static final int MAX_CHARS_PER_LINE = 32 * 1024;

    private final Context loop;
    private final HttpServerResponse response;

    /** Begins the reply. Called on the event loop. */
    CommandOutput(Context loop, HttpServerResponse response) {
        this.loop = loop;
        this.response = response;
        ReplySender.beginStream(response, "application/x-ndjson");
        keepAlive();
    }

    /** Sends an empty object, so that proxies keep the connection of a silent command. Called on the event loop. */
    void keepAlive() {
        if (isOpen() && !response.writeQueueFull()) {
            response.write(line(Map.of()));
        }
    }

    /** Ends the reply, unless it has ended. Called on the event loop. */
    void end(int exitCode, String message) {
        if (isOpen()) {
            response.end(
                    (message.isEmpty() ? "" : line(Map.of("err", message + "\n"))) + line(Map.of("exit", exitCode)));
        }
    }

    /** Returns a writer for the field {@code out} or {@code err}. It blocks, so the event loop must not use it. */
    Writer writer(String field) {
        return new Writer() {
            private final StringBuilder pending = new StringBuilder();

            @Override
            public synchronized void write(char[] chars, int offset, int length) throws IOException {
                for (int done = 0; done < length; done += MAX_CHARS_PER_LINE) {
                    pending.append(chars, offset + done, Math.min(MAX_CHARS_PER_LINE, length - done));
                    if (pending.length() >= MAX_CHARS_PER_LINE) {
                        flush();
                    }
                }
            }

            @Override
            public synchronized void flush() throws IOException {
                // half of a surrogate pair cannot be encoded, so it waits for the other half
                int end = pending.length()
                        - (!pending.isEmpty() && Character.isHighSurrogate(pending.charAt(pending.length() - 1))
                                ? 1
                                : 0);
                String text = pending.substring(0, end);
                pending.delete(0, end);
                if (!text.isEmpty()) {
                    send(line(Map.of(field, text)));
                }
            }

            @Override
            public void close() throws IOException {
                flush();
            }
        };
    }

    private void send(String line) throws IOException {
        CompletableFuture<Boolean> sent = new CompletableFuture<>();
        try {
            loop.runOnContext(now -> {
                if (isOpen()) {
                    response.write(line).onComplete(done -> sent.complete(done.succeeded()));
                } else {
                    sent.complete(false);
                }
            });
            if (!sent.get()) {
                throw new IOException("The client has gone.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The command was cancelled.");
        } catch (ExecutionException | RejectedExecutionException e) {
            throw new IOException("The gateway is closing.", e);
        }
    }

    private boolean isOpen() {
        return !response.closed() && !response.ended();
    }

    private static String line(Map<String, ?> fields) {
        return Json.text(fields) + "\n";
    }
}
