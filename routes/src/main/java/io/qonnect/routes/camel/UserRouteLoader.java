package io.qonnect.routes.camel;

import io.qonnect.connections.LogThrottle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.camel.RoutesBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ModelCamelContext;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ResourceHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads users' route files one by one on a separate thread, so that a broken file affects neither the replica nor other
 * files. A file that fails to load is retried, because a service that its routes need may start later.
 */
final class UserRouteLoader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UserRouteLoader.class);
    private static final long RETRY_SECONDS = 30;

    private final List<Path> waiting;
    private final Map<Path, LogThrottle> logThrottles = new HashMap<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "users-routes"));

    /**
     * Creates a loader that is not started.
     *
     * @param files route files in Camel's YAML
     */
    UserRouteLoader(List<Path> files) {
        waiting = new ArrayList<>(files);
    }

    /** Returns the route files of a folder, sorted by name. */
    static List<Path> in(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            LOG.warn("The folder with your own Camel routes cannot be read; none of them runs. why={}", e.toString());
            return List.of();
        }
    }

    /** Starts to load the routes into a started context. */
    void start(ModelCamelContext context) {
        var _ = thread.scheduleWithFixedDelay(() -> load(context), 0, RETRY_SECONDS, TimeUnit.SECONDS);
    }

    /** Loads each file whose routes are not running yet. */
    void load(ModelCamelContext context) {
        waiting.removeIf(file -> runs(context, file));
    }

    private boolean runs(ModelCamelContext context, Path file) {
        List<RouteDefinition> added = new ArrayList<>();
        try {
            var resource = ResourceHelper.resolveMandatoryResource(context, "file:" + file.toAbsolutePath());
            for (RoutesBuilder routes : PluginHelper.getRoutesLoader(context).findRoutesBuilders(List.of(resource))) {
                if (routes instanceof RouteBuilder builder) {
                    builder.addLifecycleInterceptor(new UniqueRouteIdCheck(context, added));
                }
                context.addRoutes(routes);
            }
            return true;
        } catch (Exception | LinkageError e) {
            remove(context, added);
            String why = reason(e);
            if (logThrottles.computeIfAbsent(file, f -> new LogThrottle()).isDue(why, System.nanoTime())) {
                LOG.warn(
                        "A file of your own Camel routes does not run; correct it, or what it needs: it is tried again every {} s."
                                + " file={} why={}",
                        RETRY_SECONDS,
                        file,
                        why);
            }
            return false;
        }
    }

    private void remove(ModelCamelContext context, List<RouteDefinition> added) {
        try {
            context.removeRouteDefinitions(added);
        } catch (Exception e) {
            LOG.warn("Some routes of a broken file could not be removed. why={}", e.toString());
        }
    }

    /** Returns the innermost cause in one line. The outer exceptions only repeat the route. */
    private static String reason(Throwable failure) {
        Throwable innermost = failure;
        while (innermost.getCause() != null) {
            innermost = innermost.getCause();
        }
        return innermost.toString().replaceAll("\\s+", " ").strip();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
