package io.qonnect.gateway.vertx;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.served.CommandRequest;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.kb.problem.SafeText;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The commands that run for users of {@code qonnect login}, each on a thread of its own. A command ends with its connection. Used on the event loop only. */
final class CommandStreams {
    private static final Logger LOG = LoggerFactory.getLogger(CommandStreams.class);
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(5);

    /** The longest time for which a command runs. A command may outlast its token, so this also bounds what a locked user still sees. */
    private static final Duration LIFETIME = Duration.ofHours(1);

    private final Vertx vertx;
    private final CommandHandler handler;
    private final GatewayLimits limits;
    private final InstantSource clock;

    /** The client of each command that is arriving or running. */
    private final List<String> clients = new ArrayList<>();

    CommandStreams(Vertx vertx, CommandHandler handler, GatewayLimits limits, InstantSource clock) {
        this.vertx = vertx;
        this.handler = handler;
        this.limits = limits;
        this.clock = clock;
    }

    /**
     * Reads a request and runs its command. The future fails only before the reply has begun.
     *
     * @param client the user at an address
     */
    Future<Void> run(RoutingContext context, User user, String client, Function<String, Rights> rightsIn) {
        if (Collections.frequency(clients, client) >= limits.commandsPerUser()) {
            throw new ApiError(
                    429,
                    "You have " + limits.commandsPerUser()
                            + " commands running. End one that watches or waits, or try again later.");
        }
        if (clients.size() >= limits.commands()) {
            throw new ApiError(
                    429, "The gateway runs " + limits.commands() + " commands already. Try again in a moment.");
        }
        Future<byte[]> body = BodyReader.read(vertx, context.request(), CommandRequestReader.MAX_BYTES);
        clients.add(client);
        return body.compose(bytes -> vertx.executeBlocking(() -> CommandRequestReader.read(bytes), false))
                .compose(request -> start(request, context.response(), user, keptAfterExpiry(user, rightsIn)))
                .andThen(ended -> clients.remove(client));
    }

    /** Keeps the last known rights once the token has expired. Tokens often last five minutes, and a command that waits for a roll-out must not end with them. */
    private Function<String, Rights> keptAfterExpiry(User user, Function<String, Rights> rightsIn) {
        AtomicReference<Rights> known = new AtomicReference<>(user.rights());
        return namespace -> {
            Instant expires = user.expires();
            try {
                known.set(rightsIn.apply(namespace));
            } catch (ApiError refused) {
                if (expires == null || clock.instant().isBefore(expires)) {
                    throw refused;
                }
            }
            return Objects.requireNonNull(known.get());
        };
    }

    private Future<Void> start(
            CommandRequest request, HttpServerResponse response, User user, Function<String, Rights> rightsIn) {
        if (response.closed()) {
            return Future.succeededFuture();
        }
        Context loop = vertx.getOrCreateContext();
        CommandOutput output = new CommandOutput(loop, response);
        CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    int code;
                    try (Writer out = output.writer("out");
                            Writer err = output.writer("err")) {
                        code = handler.run(request, user, rightsIn, out, err);
                    } catch (IOException clientGone) {
                        code = ExitCode.UNKNOWN;
                    }
                    exitCode.complete(code);
                },
                "command");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, bug) -> exitCode.completeExceptionally(bug));
        response.closeHandler(closed -> thread.interrupt());
        Instant ends = clock.instant().plus(LIFETIME);
        long timer = vertx.setPeriodic(KEEP_ALIVE_INTERVAL.toMillis(), id -> {
            if (clock.instant().isBefore(ends)) {
                output.keepAlive();
            } else {
                output.end(
                        ExitCode.UNKNOWN,
                        "The gateway ends a command after an hour. What the command has begun goes on; run it again to go on watching.");
                thread.interrupt();
            }
        });
        thread.start();
        return Future.fromCompletionStage(exitCode, loop).transform(result -> {
            vertx.cancelTimer(timer);
            if (result.succeeded()) {
                output.end(result.result(), "");
            } else {
                LOG.error("A command failed. user={}", SafeText.quoted(user.name()), result.cause());
                output.end(ExitCode.INTERNAL, "The gateway failed, which is a bug. Its log has the details.");
            }
            return Future.succeededFuture();
        });
    }
}
