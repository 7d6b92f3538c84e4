package io.qonnect.routes.camel;

import io.qonnect.routes.kafka.KafkaSettings;
import io.qonnect.routes.process.LeadLoopAdapters;
import io.qonnect.routes.process.Mailbox;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.camel.CamelContext;
import org.apache.camel.StartupSummaryLevel;
import org.apache.camel.component.kafka.KafkaComponent;
import org.apache.camel.component.kafka.KafkaConfiguration;
import org.apache.camel.component.kafka.KafkaConstants;
import org.apache.camel.main.Main;
import org.apache.camel.main.SimpleMainShutdownStrategy;
import org.apache.camel.model.ModelCamelContext;
import org.jspecify.annotations.Nullable;

/** The Camel context of a replica, with the internal routes and the users' routes from a folder. */
public final class CamelRuntime implements AutoCloseable {
    /** Name of the route policy that runs a user's route only on the leader. */
    public static final String LEADER_POLICY = "leaderOnly";

    private static final Duration LEADER_ROUTES_RETRY = Duration.ofSeconds(3);

    private final Main main = new Main();
    private final EtcdClusterService leadership;
    private final CamelSender output;
    private final UserRouteLoader users;

    /**
     * Creates a context that is not started.
     *
     * @param routesFolder folder with users' routes in Camel's YAML; null = none
     * @param fatal called when the decision log can no longer be read
     */
    public CamelRuntime(
            KafkaSettings settings, Mailbox mailbox, @Nullable Path routesFolder, Consumer<Throwable> fatal) {
        leadership = new EtcdClusterService(settings.name());
        DecisionLogReader log = new DecisionLogReader(mailbox, leadership, fatal);
        output = new CamelSender(mailbox, settings.name());
        users = new UserRouteLoader(routesFolder == null ? List.of() : UserRouteLoader.in(routesFolder));
        main.setShutdownStrategy(new SimpleMainShutdownStrategy());
        main.bind("kafka", kafka(settings, fatal));
        main.bind(
                KafkaConstants.KAFKA_SUBSCRIBE_ADAPTER,
                new DecisionLogSubscribeAdapter(log, InternalRoutes.group(settings)));
        main.bind("qonnect-etcd", leadership);
        main.bind(LEADER_POLICY, new LeaderRoutePolicy(leadership, LEADER_ROUTES_RETRY));
        main.configure().addRoutesBuilder(new InternalRoutes(settings, log));
        main.configure().setName("qonnect-" + settings.name());
        main.configure().setJmxEnabled(false);
        main.configure().setShutdownTimeout(2);
        main.configure().setStartupSummaryLevel(StartupSummaryLevel.Off);
    }

    private static KafkaComponent kafka(KafkaSettings settings, Consumer<Throwable> fatal) {
        KafkaConfiguration configuration = new KafkaConfiguration();
        configuration.setHeaderFilterStrategy(new InboundHeaderFilter());
        KafkaComponent component = new KafkaComponent();
        component.setConfiguration(configuration);
        component.setKafkaClientFactory(
                new RouteClientFactory(settings.access(), InternalRoutes.group(settings), fatal::accept));
        return component;
    }

    /**
     * Starts the internal routes, which read the decision log from now on. The users' routes are started shortly
     * afterwards, except for routes that fail to start.
     */
    public void start() throws Exception {
        main.start();
        CamelContext context = main.getCamelContext();
        output.start(context);
        users.start((ModelCamelContext) context);
    }

    public LeadLoopAdapters.Output output() {
        return output;
    }

    /** Returns the service that receives lease changes and tells the routes whether this replica leads. */
    public EtcdClusterService leadership() {
        return leadership;
    }

    @Override
    public void close() {
        users.close();
        output.close();
        main.stop();
    }
}
