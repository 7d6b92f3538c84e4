package io.qonnect.cli.access;

import io.qonnect.cli.console.Spinner;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.input.NewestSpecFinder;
import io.qonnect.client.kafka.BootstrapServerProbe;
import io.qonnect.client.kafka.KafkaChangeWriter;
import io.qonnect.client.kafka.KafkaInspector;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.SealingStatusReader;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.kafka.UsageHistoryReader;
import io.qonnect.client.status.sources.LatestReadings;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.LatestDecisionFilter;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.client.store.Visibility;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.AuthorNameSanitizer;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Reads and writes the topics with the user's own Kafka credentials. Kafka's permissions know no namespaces, so the user sees all or nothing. */
public final class KafkaFederationAccess implements FederationAccess {
    private final Brokers brokers;
    private final Supplier<Spinner> spinner;

    /** The Kafka that a command line has selected. */
    public interface Brokers {
        /** Returns the settings, and fails at once if Kafka is known not to run. */
        KafkaConnectionSettings kafka();

        KafkaConnectionSettings kafkaUnchecked();

        RecordSender sender();
    }

    /** Creates the access. The spinner turns during each read. */
    public KafkaFederationAccess(Brokers brokers, Supplier<Spinner> spinner) {
        this.brokers = brokers;
        this.spinner = spinner;
    }

    /** Returns the author that this process states: {@code $QONNECT_AUTHOR}, else the login name; null = neither is known. */
    public static @Nullable String statedAuthor() {
        String stated = AuthorNameSanitizer.of(System.getenv("QONNECT_AUTHOR"));
        String login = System.getProperty("user.name");
        // Java reports the name "?" for a user who has no entry in /etc/passwd, as is common in containers
        return stated != null || "?".equals(login) ? stated : AuthorNameSanitizer.of(login);
    }

    @Override
    public FederationView view(Predicate<String> topics) {
        FederationView view = new FederationView();
        try (TopicFollower follower = follow(view, topics)) {
            withSpinner(follower::readToEndCompacted);
        }
        return view;
    }

    @Override
    public Optional<FederationView> viewIfAllowed(Predicate<String> topics) {
        FederationView view = new FederationView();
        try (TopicFollower follower = follow(view, topics)) {
            try {
                withSpinner(follower::readToEndCompacted);
            } catch (RequestFailed failed) {
                if (follower.isReadingForbidden()) {
                    return Optional.empty();
                }
                throw failed;
            }
        }
        return Optional.of(view);
    }

    @Override
    public FederationView viewForDryRun() {
        FederationView view = new FederationView();
        try (TopicFollower follower = follow(view, DryRunSnapshot::reads)) {
            withSpinner(follower::readToEnd);
        }
        return view;
    }

    @Override
    public TopicFollower follow(FederationView view, Predicate<String> topics) {
        TopicFollower follower = new TopicFollower(brokers.kafka(), topics, view::accept);
        follower.onRecordsLost(view::onRecordsLost);
        return follower;
    }

    @Override
    public ViewFeed followPresent(FederationView view, Predicate<String> topics) {
        LatestDecisionFilter decisionFilter = new LatestDecisionFilter(view);
        TopicFollower follower = new TopicFollower(brokers.kafka(), topics, decisionFilter);
        follower.onRecordsLost(decisionFilter::onRecordsLost);
        readPresent(follower);
        decisionFilter.finish();
        return follower;
    }

    @Override
    public ViewFeed followPresent(FederationView view, LatestReadings readings, Predicate<String> topics) {
        TopicFollower follower = followWithReadings(view, readings, topics);
        readPresent(follower);
        return follower;
    }

    /** Reads to the end without superseded records, and closes the follower only if that fails. */
    private void readPresent(TopicFollower follower) {
        try {
            withSpinner(follower::readToEndCompacted);
        } catch (RuntimeException failed) {
            follower.close();
            throw failed;
        }
    }

    private TopicFollower followWithReadings(FederationView view, LatestReadings readings, Predicate<String> topics) {
        TopicFollower follower = new TopicFollower(brokers.kafka(), topics.or(Topics.READINGS::equals), record -> {
            if (record.topic().equals(Topics.READINGS)) {
                readings.accept(record);
            } else {
                view.accept(record);
            }
        });
        follower.skipBefore(Topics.READINGS, Instant.now().minus(LatestReadings.WINDOW), LatestReadings.MAX_RECORDS);
        follower.onRecordsLost(view::onRecordsLost);
        return follower;
    }

    @Override
    public Optional<List<TopicRecord>> pendingSpecs(FederationView view, AppKey application) {
        List<TopicRecord> inbox = new ArrayList<>();
        Set<String> topics = Set.of(Topics.SPECS, Topics.deadLetters(Topics.SPECS));
        Consumer<TopicRecord> sink = entry -> {
            if (entry.topic().equals(Topics.SPECS)) {
                inbox.add(entry);
            } else {
                view.accept(entry);
            }
        };
        try (TopicFollower follower = new TopicFollower(brokers.kafka(), topics::contains, sink)) {
            follower.skipTo(Topics.SPECS, NewestSpecFinder.firstPendingOffset(view, application));
            withSpinner(follower::readToEnd);
        }
        return Optional.of(inbox);
    }

    @Override
    public void readKeptVersions(ApplicationVersionCollector collector) {
        read(Topics.VERSIONS::equals, collector::accept);
    }

    @Override
    public void readVersions(ApplicationVersionCollector collector, FederationView view) {
        Consumer<TopicRecord> sink = collector::accept;
        read(
                topic -> ApplicationVersionCollector.reads(topic)
                        || topic.equals(Topics.TENANTS)
                        || topic.equals(Topics.KEYS),
                sink.andThen(view::accept));
    }

    private void read(Predicate<String> topics, Consumer<TopicRecord> sink) {
        try (TopicFollower follower = new TopicFollower(brokers.kafka(), topics, sink)) {
            withSpinner(follower::readToEnd);
        }
    }

    @Override
    public Savings savings(Instant since, Predicate<AppKey> wanted) {
        KafkaConnectionSettings kafka = brokers.kafka();
        return resultWithSpinner(() -> UsageHistoryReader.read(kafka, since, wanted));
    }

    @Override
    public Savings lastMonth(Instant now, Predicate<AppKey> wanted) {
        KafkaConnectionSettings kafka = brokers.kafka();
        return resultWithSpinner(() -> UsageHistoryReader.readLastMonth(kafka, now, wanted));
    }

    @Override
    public ValueHistory valueHistory(Instant now) {
        KafkaConnectionSettings kafka = brokers.kafka();
        return resultWithSpinner(() -> UsageHistoryReader.readValues(kafka, now));
    }

    /** Reads the topics to their ends twice: a record from the first pass may refer to a decision that was written meanwhile, which would otherwise be reported as lost. */
    @Override
    public Inspection inspect(FederationView view, LatestReadings readings, Predicate<String> topics) {
        KafkaConnectionSettings kafka = brokers.kafkaUnchecked();
        if (!BootstrapServerProbe.any(kafka.bootstrapServers())) {
            return new Inspection(
                    KafkaInspector.unreachable(kafka.bootstrapServers(), "nothing listens there"),
                    view.highestReferencedStamp());
        }
        FederationView.ReferencedStamp cited;
        try (TopicFollower follower = followWithReadings(view, readings, topics)) {
            withSpinner(follower::readToEnd);
            cited = view.highestReferencedStamp();
            withSpinner(follower::readToEnd);
        } catch (RequestFailed e) {
            return new Inspection(KafkaInspector.diagnoseTimeout(kafka), view.highestReferencedStamp());
        }
        return new Inspection(KafkaInspector.inspect(kafka, view.clusters().keySet()), cited);
    }

    @Override
    public Visibility visibility() {
        return Visibility.ALL;
    }

    @Override
    public boolean mayOperate() {
        return true;
    }

    @Override
    public void require(Right right) {
        // the brokers check the Kafka user's permissions
    }

    @Override
    public Optional<SealingStatus> sealing() {
        return SealingStatusReader.read(brokers.kafka());
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public long write(ToLongFunction<UserChangeWriter> record) {
        try (KafkaChangeWriter writer = new KafkaChangeWriter(brokers.kafka(), brokers::sender)) {
            return record.applyAsLong(writer);
        }
    }

    @Override
    public @Nullable String author() {
        return statedAuthor();
    }

    private void withSpinner(Runnable read) {
        Spinner turning = spinner.get();
        try {
            read.run();
        } finally {
            turning.close();
        }
    }

    private <T> T resultWithSpinner(Supplier<T> read) {
        Spinner turning = spinner.get();
        try {
            return read.get();
        } finally {
            turning.close();
        }
    }
}
