package io.qonnect.routes;

import io.qonnect.connections.LogThrottle;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.invite.Invitation;
import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.invite.InvitationSealer;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.topic.TopicMisconfigurationLogger;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.routes.camel.CamelRuntime;
import io.qonnect.routes.config.ReplicaConfig;
import io.qonnect.routes.etcd.EtcdLease;
import io.qonnect.routes.kafka.DecisionLogWriter;
import io.qonnect.routes.kafka.EventAndRescoreSender;
import io.qonnect.routes.kafka.InputReader;
import io.qonnect.routes.kafka.InvitationResponder;
import io.qonnect.routes.kafka.KafkaSettings;
import io.qonnect.routes.kafka.OptionalTopicSender;
import io.qonnect.routes.kafka.ServiceLevelFeed;
import io.qonnect.routes.kafka.StreamsLagGauges;
import io.qonnect.routes.kafka.TopicLister;
import io.qonnect.routes.process.KeyringWatcher;
import io.qonnect.routes.process.LeadLoop;
import io.qonnect.routes.process.LeadLoopAdapters;
import io.qonnect.routes.process.Mailbox;
import io.qonnect.telemetry.ReadyFile;
import io.qonnect.telemetry.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica of the lead, the process that decides where components run. Connects the main loop to Kafka, etcd and
 * Camel. Every replica reads all input topics, so that it can take over at once. Only the replica that holds the lease
 * in etcd decides.
 */
public final class LeadReplica implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeadReplica.class);
    private static final TopicMisconfigurationLogger FINDINGS = new TopicMisconfigurationLogger(LOG::warn, LOG::info);
    private static final Duration TOPICS_TIMEOUT = Duration.ofSeconds(10);

    /**
     * How long the start waits for the input topics to be read to their end before it continues anyway. The topic
     * {@code decisions} is awaited without limit, with a warning at this interval.
     */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);

    private final ReplicaConfig config;
    private final Admin admin;
    private final TopicLister lister;
    private final InputReader reader;
    private final InputReader members;
    private final ServiceLevelFeed serviceLevels;
    private final InvitationResponder invitations;
    private final DecisionLogWriter log;
    private final EventAndRescoreSender outbox;
    private final KeyringWatcher keys;
    private final OptionalTopicSender baselines;
    private final OptionalTopicSender sentSecrets;
    private final CamelRuntime camel;
    private final EtcdLease lease;
    private final LeadLoop loop;
    private final StreamsLagGauges streamsLag;
    private final Thread thread;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean standby;

    /**
     * Creates a replica that is not started.
     *
     * @param fatal called once when the replica cannot continue; its process must then end and be restarted
     */
    public LeadReplica(ReplicaConfig config, Consumer<Throwable> fatal) {
        this.config = config;
        KafkaSettings kafka = new KafkaSettings(
                config.kafka(),
                config.settings().name(),
                Duration.ofNanos(config.settings().term().logSilence()),
                config.profile());
        Mailbox mailbox = new Mailbox();
        admin = Admin.create(kafka.admin());
        camel = new CamelRuntime(kafka, mailbox, config.routesFolder(), fatal);
        lister = new TopicLister(kafka, admin);
        reader = new InputReader(InputReader.TopicGroup.REST, kafka, mailbox, admin, lister, fatal);
        members = new InputReader(InputReader.TopicGroup.MEMBERS, kafka, mailbox, admin, lister, fatal);
        serviceLevels = new ServiceLevelFeed(kafka, mailbox, (failed, cause) -> fatal.accept(cause));
        invitations = new InvitationResponder(
                kafka, camel.leadership()::leads, this::answer, (failed, cause) -> fatal.accept(cause));
        log = new DecisionLogWriter(kafka, mailbox, admin);
        outbox = new EventAndRescoreSender(kafka);
        keys = new KeyringWatcher(config.keys(), mailbox);
        baselines = new OptionalTopicSender(kafka, "baselines", Topics.BASELINES, "io.qonnect.baseline.v1");
        sentSecrets = new OptionalTopicSender(kafka, "sent-secrets", Topics.SENT_SECRETS, "io.qonnect.sent-secret.v1");
        lease = new EtcdLease(
                config.etcd(),
                config.settings().systemId(),
                config.settings().name(),
                config.settings().leaseTtl(),
                new LeaseEventForwarder(mailbox, camel.leadership()));
        LeadLoopAdapters.Lease giveUp = (epoch, campaignBackoff) -> {
            camel.leadership().termEnded(epoch);
            lease.giveUp(epoch, campaignBackoff);
        };
        loop = new LeadLoop(
                config.settings(),
                mailbox,
                new LeadLoopAdapters(
                        log,
                        new CompositeInputs(reader, members),
                        giveUp,
                        outbox,
                        camel.output(),
                        write -> baselines.write(write.application().toString(), write.baseline()),
                        write -> sentSecrets.write(write.key(), write.value())));
        streamsLag = new StreamsLagGauges(admin);
        thread = new Thread(() -> loop.runReportingErrors(fatal), "lead");
    }

    /**
     * Starts the replica, and returns once the replica is a hot standby. A standby campaigns for leadership whenever no
     * replica leads.
     */
    public void start() throws Exception {
        lease.warmUp();
        checkTopics();
        keys.start();
        thread.start();
        camel.start();
        lister.start(List.of(reader, members));
        reader.start();
        members.start();
        serviceLevels.start();
        invitations.start();
        awaitCaughtUp();
        loop.markHotStandby();
        if (Telemetry.hasMetrics()) {
            Telemetry.beforeScrape(loop::refreshGauges);
            Telemetry.beforeScrape(streamsLag::refresh);
        }
        sendReadyEvent();
        lease.start();
        awaitContended();
        standby = true;
        if (closed.getCount() > 0) {
            new ReadyFile(config.readyFile()).create();
        }
        LOG.info("The replica is a hot standby. name={}", config.settings().name());
        checkMembersTopics();
    }

    private InvitationRecord answer(Invitation claimed) throws SealException {
        Optional<Keyring> keyring =
                Optional.ofNullable(config.keys()).flatMap(file -> file.read().keys());
        return InvitationSealer.answer(
                claimed,
                keyring,
                config.profile().name().toLowerCase(Locale.ROOT),
                config.settings().systemId());
    }

    /** Returns false when the replica is stuck, so that only a restart helps. */
    public boolean isLive() {
        return !loop.isStuck();
    }

    /** Returns whether the replica has become a hot standby and is not stopping. */
    public boolean isReady() {
        return standby && closed.getCount() > 0;
    }

    /**
     * Publishes the event that announces this replica as ready. As a side effect, the Kafka producer for events is
     * already connected when this replica becomes the leader.
     */
    private void sendReadyEvent() {
        String name = config.settings().name();
        outbox.event(Event.of(
                Instant.now(),
                Event.Severity.Normal,
                EventReasons.REPLICA_READY,
                name,
                null,
                null,
                null,
                name + " has read everything and campaigns whenever nobody leads"));
    }

    private void awaitContended() throws InterruptedException, ExecutionException {
        CompletableFuture<Boolean> contended = lease.contended();
        while (closed.getCount() > 0) {
            try {
                contended.get(1, TimeUnit.SECONDS);
                return;
            } catch (TimeoutException e) {
                LOG.debug("etcd has not answered yet.", e);
            }
        }
    }

    private void checkTopics() throws InterruptedException {
        TopicAdmin topics = new TopicAdmin(admin, TOPICS_TIMEOUT);
        LogThrottle throttle = new LogThrottle();
        while (closed.getCount() > 0) {
            try {
                topics.ensure(Topics.shared(config.partitions()))
                        .forEach(why -> LOG.warn(
                                "An optional topic is missing; create it, and apply the permissions of 'qonnect acls'. why={}",
                                why));
                FINDINGS.log(topics.check(Topics.shared()));
                return;
            } catch (IllegalStateException e) {
                String why = String.valueOf(e.getMessage());
                if (throttle.isDue(why, System.nanoTime())) {
                    LOG.warn("The Kafka topics cannot be checked yet; retrying. why={}", why);
                }
                if (closed.await(1, TimeUnit.SECONDS)) {
                    return;
                }
            }
        }
    }

    /**
     * Checks the configuration of each member cluster's topics, and logs any problems. Called after the replica has
     * become ready, because there may be thousands of topics.
     */
    private void checkMembersTopics() {
        TopicAdmin topics = new TopicAdmin(admin, TOPICS_TIMEOUT);
        try {
            FINDINGS.log(topics.checkTopics(Topics.clustersOf(topics.names()).stream()
                    .flatMap(cluster -> Topics.ofCluster(cluster).stream())
                    .toList()));
        } catch (IllegalStateException e) {
            LOG.warn("The Kafka topics of the clusters could not be checked. why={}", e.getMessage());
        }
    }

    private void awaitCaughtUp() throws InterruptedException, ExecutionException {
        long end = endOfDecisions();
        CompletableFuture<Boolean> folded = loop.decisionsAppliedUpTo(end);
        while (!folded.isDone()) {
            try {
                folded.get(CATCH_UP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                LOG.warn("The decision log is not read to its end yet; waiting. end={}", end);
            }
        }
        try {
            CompletableFuture.allOf(reader.initialCatchUp(), members.initialCatchUp())
                    .get(CATCH_UP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            LOG.warn(
                    "Some input topics could not be read to their end; becoming a standby without them. waited={}",
                    CATCH_UP_TIMEOUT);
        }
    }

    /** Returns the end offset of the decision log. Repeats the request while Kafka does not answer. */
    private long endOfDecisions() throws InterruptedException, ExecutionException {
        TopicPartition decisions = new TopicPartition(Topics.DECISIONS, 0);
        while (true) {
            try {
                return admin.listOffsets(Map.of(decisions, OffsetSpec.latest()))
                        .partitionResult(decisions)
                        .get()
                        .offset();
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof RetriableException) || closed.getCount() == 0) {
                    throw e;
                }
                LOG.warn("The end offset of the decision log is unknown; retrying. why={}", e.getMessage());
            }
        }
    }

    /** Stops the replica cleanly: stops deciding, revokes the lease, then closes everything else. */
    @Override
    public void close() {
        LOG.info("The replica is stopping. name={}", config.settings().name());
        closed.countDown();
        loop.stop();
        lease.close();
        LOG.info("The lease was released. name={}", config.settings().name());
        streamsLag.close();
        lister.close();
        reader.close();
        members.close();
        serviceLevels.close();
        invitations.close();
        camel.close();
        log.close();
        outbox.close();
        baselines.close();
        keys.close();
        sentSecrets.close();
        admin.close(Duration.ofSeconds(1));
    }

    /** Forwards the main loop's requests to the two input readers. */
    private record CompositeInputs(InputReader rest, InputReader members) implements LeadLoopAdapters.Inputs {
        @Override
        public void catchUp(long epoch) {
            rest.catchUp(epoch);
            members.catchUp(epoch);
        }

        @Override
        public void readToEnd(long epoch, LeadInput.ReportsReadTo answer) {
            members.readToEnd(epoch, answer);
        }

        @Override
        public void endTerm() {
            rest.endTerm();
            members.endTerm();
        }
    }
}
