package io.qonnect.gateway.vertx;

import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.api.ApiDescription;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.gateway.api.ApiReply;
import io.qonnect.gateway.api.ApiRequest;
import io.qonnect.gateway.api.OperationDispatcher;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.ProductVersion;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes each API request through authentication and rate limits to its operation. */
final class ApiRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(ApiRoutes.class);

    private final Vertx vertx;
    private static final ApiDescription DESCRIPTION = new ApiDescription();
    private final FederationModel model;
    private final OperationDispatcher operations;
    private final Login login;
    private final InstantSource clock;
    private final ClientThrottle throttle;
    private final EventStreams streams;
    private final CommandStreams commands;
    private final RequestQueue reads;

    /** The path of a component needs a dry run. On one thread, viewers of the same application share that dry run. */
    private final RequestQueue paths;

    private final RequestQueue previews;
    private final RequestQueue changes;

    /** Anybody may ask to join, so these requests take no room from those of users. */
    private final RequestQueue joins;

    private final @Nullable String example;

    /**
     * The identity of a request's sender.
     *
     * @param login how users log in
     * @param user null = nobody is logged in
     * @param expires when the user's credential expires; null = not known
     * @param version the gateway's version
     * @param whyNoRights which claims arrived, for a user without rights
     * @param refusal why the request's token or cookie was refused
     * @param example a sentence that says that the federation is made up; null = it is not
     */
    record Session(
            Login.Method login,
            @Nullable String user,
            @Nullable Instant expires,
            Rights rights,
            String version,
            @Nullable String whyNoRights,
            @Nullable String refusal,
            @Nullable String example) {}

    ApiRoutes(
            Vertx vertx,
            FederationModel model,
            OperationDispatcher operations,
            CommandHandler commandHandler,
            Login login,
            GatewayLimits limits,
            InstantSource clock,
            @Nullable String example) {
        this.example = example;
        this.clock = clock;
        this.vertx = vertx;
        this.model = model;
        this.operations = operations;
        this.login = login;
        throttle = new ClientThrottle(limits);
        streams = new EventStreams(vertx, model, limits, clock);
        commands = new CommandStreams(vertx, commandHandler, limits, clock);
        reads = new RequestQueue(vertx, "reads", 2, 1_000);
        paths = new RequestQueue(vertx, "paths", 1, 32);
        previews = new RequestQueue(vertx, "previews", 1, 8);
        changes = new RequestQueue(vertx, "changes", 16, 32);
        joins = new RequestQueue(vertx, "joins", 1, 32);
    }

    /**
     * Adds the login routes and the API routes. The login routes are rate-limited by address, because their users are
     * not known yet.
     */
    void mount(Router router) {
        router.route("/auth/*").handler(context -> {
            throttle.countAnonymous(context);
            context.next();
        });
        login.mount(router);
        Map<String, List<String>> methods = new HashMap<>();
        for (ApiDescription.Operation operation : DESCRIPTION.operations()) {
            String path = ApiDescription.ROOT + operation.path().replaceAll("\\{(\\w+)}", ":$1");
            methods.computeIfAbsent(path, absent -> new ArrayList<>()).add(operation.method());
            router.route(HttpMethod.valueOf(operation.method()), path)
                    .handler(context -> handle(operation, context).onFailure(context::fail));
        }
        methods.forEach((path, allowed) -> router.route(path).handler(context -> {
            context.response().putHeader("Allow", String.join(", ", allowed));
            throw new ApiError(405, "This path takes " + String.join(", ", allowed) + ".");
        }));
    }

    private Future<Void> handle(ApiDescription.Operation operation, RoutingContext context) {
        context.request().pause();
        Map<String, String> parameters = parameters(operation, context);
        if (operation.id().equals("join")) {
            return join(context);
        }
        Set<String> namespaces = new HashSet<>(model.namespaces());
        Optional.ofNullable(parameters.get("namespace")).filter(DnsLabel::is).ifPresent(namespaces::add);
        return throttle.identify(context, login.credentialToReview(context), () -> identify(context, namespaces))
                .compose(found -> switch (operation.id()) {
                    case "getOpenApi" -> reply(context, ApiReply.text("application/yaml", DESCRIPTION.text()));
                    case "getSession" -> reply(context, ApiReply.json(session(context, found)));
                    case "stream" -> stream(context, requireUser(context, found), namespaces);
                    case "runCommand" -> runCommand(context, requireUser(context, found));
                    default ->
                        run(operation, context, requireUser(context, found), parameters)
                                .compose(reply -> reply(context, reply));
                });
    }

    private Future<Void> join(RoutingContext context) {
        throttle.countAnonymous(context);
        return joins.run(
                        () -> BodyReader.read(vertx, context.request()),
                        body -> operations.joins().join(body, clock.instant()))
                .compose(reply -> reply(context, reply));
    }

    /** Returns the parameters of a request. An unknown one is refused: a misspelt {@code dryRun} must not make a change. */
    private static Map<String, String> parameters(ApiDescription.Operation operation, RoutingContext context) {
        Map<String, String> parameters = new HashMap<>();
        context.queryParams().forEach((name, value) -> {
            if (!operation.query().contains(name) || parameters.put(name, value) != null) {
                throw new ApiError(
                        400,
                        "The parameter " + SafeText.quoted(name) + " is unknown or repeated. This operation takes "
                                + (operation.query().isEmpty() ? "none" : String.join(", ", operation.query())) + ".");
            }
        });
        parameters.putAll(context.pathParams());
        for (String header : List.of(ApiRequest.IF_MATCH, ApiRequest.IF_NONE_MATCH)) {
            Optional.ofNullable(context.request().getHeader(header)).ifPresent(value -> parameters.put(header, value));
        }
        return parameters;
    }

    private Future<Optional<User>> identify(RoutingContext context, Set<String> namespaces) {
        return login.user(context, namespaces).recover(failure -> {
            if (failure instanceof HttpException) {
                return Future.failedFuture(failure);
            }
            LOG.warn("A user could not be identified. why={}", failure.toString());
            return Future.failedFuture(
                    new ApiError(503, "The service that knows the users does not answer. Try again later."));
        });
    }

    private User requireUser(RoutingContext context, Optional<User> found) {
        return found.orElseThrow(() -> new ApiError(
                401,
                login.refusal(context).map(why -> why + " ").orElse("")
                        + "Log in, or send a valid token as Authorization: Bearer."));
    }

    private Session session(RoutingContext context, Optional<User> user) {
        return new Session(
                login.method(),
                user.map(User::name).orElse(null),
                user.map(User::expires).orElse(null),
                user.map(User::rights).orElse(Rights.NONE),
                ProductVersion.CURRENT,
                user.map(User::whyNoRights).orElse(null),
                login.refusal(context).orElse(null),
                example);
    }

    private Future<Void> stream(RoutingContext context, User user, Set<String> namespaces) {
        operations.admit("stream", user, false, clock.instant());
        context.request().resume();
        streams.open(context.response(), user, throttle.key(context, user.name()), namespaces);
        return Future.succeededFuture();
    }

    private Future<Void> runCommand(RoutingContext context, User user) {
        Context loop = vertx.getOrCreateContext();
        return commands.run(
                context, user, throttle.key(context, user.name()), namespace -> rightsIn(namespace, context, loop));
    }

    private Future<ApiReply> run(
            ApiDescription.Operation operation, RoutingContext context, User user, Map<String, String> parameters) {
        boolean isPreview = operation.id().equals("whatIf") || "true".equals(parameters.get("dryRun"));
        boolean isRead = operation.method().equals("GET");
        RequestQueue queue = operation.id().equals("getPath") ? paths : isRead ? reads : isPreview ? previews : changes;
        operations.admit(operation.id(), user, queue == changes, clock.instant());
        Context loop = vertx.getOrCreateContext();
        return queue.run(
                () -> isRead ? Future.succeededFuture(new byte[0]) : BodyReader.read(vertx, context.request()),
                body -> operations.run(
                        operation.id(),
                        new ApiRequest(
                                user,
                                parameters,
                                () -> body,
                                clock.instant(),
                                namespace -> rightsIn(namespace, context, loop))));
    }

    /**
     * Looks up the user's rights again, this time including the given namespace. This method blocks, so it is called on
     * a worker thread.
     */
    private Rights rightsIn(String namespace, RoutingContext context, Context loop) {
        Set<String> namespaces = new HashSet<>(model.namespaces());
        namespaces.add(namespace);
        Promise<Optional<User>> found = Promise.promise();
        loop.runOnContext(now -> identify(context, namespaces).onComplete(found));
        try {
            return requireUser(
                            context,
                            found.future()
                                    .toCompletionStage()
                                    .toCompletableFuture()
                                    .join())
                    .rights();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    private static Future<Void> reply(RoutingContext context, ApiReply reply) {
        ReplySender.send(context, reply);
        return Future.succeededFuture();
    }
}
