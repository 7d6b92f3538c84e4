package io.qonnect.gateway.command;

import io.qonnect.cli.access.FederationAccess;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.DerivedStatusCache;
import io.qonnect.client.status.sources.LatestReadings;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.client.store.Visibility;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Gives one command copies of the gateway's models that have only what its user may view. The models are locked only while they are copied. */
final class ModelFederationAccess implements FederationAccess {
    private static final String BROKERS = "the gateway's brokers";

    /** How long a command waits for its change to reach the model, so that the user's next command sees the change. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

    private final GatewayModels models;
    private final Function<Collection<String>, DiagnosisInput.Kafka> brokers;
    private final InstantSource clock;
    private final CommandUser user;
    private final UserChangeWriter writer;
    private final WorkTurn turn;
    private final Consumer<String> warnings;
    private boolean warnedOfStaleness;

    /** The statuses that the gateway had when it last filled each view. */
    private final Map<FederationView, DerivedStatusCache> statuses = new WeakHashMap<>();

    ModelFederationAccess(CommandRunner.Backend backend, CommandUser user, WorkTurn turn, Consumer<String> warnings) {
        models = backend.models();
        brokers = backend.brokers();
        clock = backend.clock();
        this.user = user;
        this.turn = turn;
        this.warnings = warnings;
        writer = backend.writer();
    }

    /** Returns what the user may read now, and says once in each outage that the models are old. */
    private Visibility reader() {
        if (Thread.currentThread().isInterrupted()) {
            throw CommandRunner.cancelled();
        }
        user.renewIfOld();
        user.requireAnyRight();
        Optional<Instant> unheard = unheardSince();
        if (unheard.isPresent() && !warnedOfStaleness) {
            warnings.accept("Warning: Kafka does not answer the gateway. This is the state of " + unheard.get() + ".");
        }
        warnedOfStaleness = unheard.isPresent();
        return user.rights();
    }

    private Optional<Instant> unheardSince() {
        return models.present()
                .currentAt()
                .filter(any -> !models.present().isCurrent(clock.instant()))
                .map(at -> at.truncatedTo(ChronoUnit.SECONDS));
    }

    private void copy(Consumer<CurrentFederationState> copier) {
        reserveMemory();
        turn.beginRead();
        var _ = models.present().read(state -> {
            copier.accept(state);
            return true;
        });
    }

    private void copy(FederationView view, Predicate<String> topics) {
        Visibility reader = reader();
        copy(state -> {
            view.copyFrom(state.view(), topics, reader);
            statuses.put(view, DerivedStatusCache.of(state.statuses(reader)));
        });
    }

    private void copy(FederationView view, LatestReadings readings, Predicate<String> topics) {
        copy(view, topics);
        models.past().copyReadings(readings, view.visibility());
    }

    /** Reserves memory for a copy. An application that the user may not view counts less, because nothing is derived from it. */
    private void reserveMemory() {
        Rights rights = user.rights();
        turn.reserve(models.present()
                .read(state -> state.applicationKeys().stream()
                                .mapToInt(key -> rights.shows(key) ? 4 : 1)
                                .sum()
                        / 4));
    }

    /** Empties a view until its next copy, so that commands that watch or wait take little memory. */
    private void rest(FederationView view, Predicate<String> topics) {
        view.copyFrom(new FederationView(), topics.and(topic -> !topic.equals(Topics.EVENTS)), view.visibility());
        statuses.remove(view);
        turn.release();
    }

    @Override
    public List<AppStatus> statuses(FederationView view) {
        DerivedStatusCache derived = statuses.get(view);
        return derived == null ? AppStatus.all(view) : derived.all(view);
    }

    @Override
    public FederationView view(Predicate<String> topics) {
        FederationView view = new FederationView();
        copy(view, topics);
        return view;
    }

    @Override
    public FederationView viewForDryRun() {
        // a refusal or a warning must come before the turn, which any output ends
        reader();
        reserveMemory();
        turn.beginDryRun();
        return view(DryRunSnapshot::reads);
    }

    @Override
    public ViewFeed follow(FederationView view, Predicate<String> topics) {
        return new PacedViewFeed(() -> copy(view, topics), () -> rest(view, topics));
    }

    @Override
    public ViewFeed followPresent(FederationView view, Predicate<String> topics) {
        ViewFeed feed = follow(view, topics);
        feed.readToEnd();
        return feed;
    }

    @Override
    public ViewFeed followPresent(FederationView view, LatestReadings readings, Predicate<String> topics) {
        ViewFeed feed = new PacedViewFeed(() -> copy(view, readings, topics), () -> rest(view, topics));
        feed.readToEnd();
        return feed;
    }

    /** Returns no records, because the gateway does not read {@code specs}. Instead, each of its commands waits for Intake's verdict. */
    @Override
    public Optional<List<TopicRecord>> pendingSpecs(FederationView view, AppKey application) {
        copy(view, Topics.deadLetters(Topics.SPECS)::equals);
        return Optional.of(List.of());
    }

    @Override
    public void readKeptVersions(ApplicationVersionCollector collector) {
        Visibility reader = reader();
        copy(state -> collector.copyFrom(state.versions(), reader::shows));
    }

    @Override
    public void readVersions(ApplicationVersionCollector collector, FederationView view) {
        Visibility reader = reader();
        copy(state -> {
            collector.copyFrom(state.versions(), reader::shows);
            view.copyFrom(state.view(), Set.of(Topics.APPLICATIONS, Topics.TENANTS, Topics.KEYS)::contains, reader);
        });
    }

    @Override
    public Savings savings(Instant since, Predicate<AppKey> wanted) {
        Visibility reader = reader();
        return models.past().history(history -> history.savings(since, wanted.and(reader::shows)));
    }

    @Override
    public Savings lastMonth(Instant now, Predicate<AppKey> wanted) {
        Visibility reader = reader();
        return models.past().history(history -> history.lastMonth(now, wanted.and(reader::shows)));
    }

    @Override
    public ValueHistory valueHistory(Instant now) {
        return models.past().valueHistory(now);
    }

    /** Inspects the brokers only for a user who may view all. The second copy has the decisions that the first one's reports refer to. */
    @Override
    public Inspection inspect(FederationView view, LatestReadings readings, Predicate<String> topics) {
        copy(view, readings, topics);
        FederationView.ReferencedStamp cited = view.highestReferencedStamp();
        String fault = unheardSince().map(since -> "no answer since " + since).orElse(null);
        if (fault != null || !view.visibility().showsAll()) {
            return new Inspection(
                    new DiagnosisInput.Kafka(BROKERS, fault, false, 0, List.of(), -1, null, List.of()), cited);
        }
        turn.end();
        DiagnosisInput.Kafka kafka = brokers.apply(view.clusters().keySet());
        copy(view, readings, topics);
        return new Inspection(kafka, cited);
    }

    @Override
    public Visibility visibility() {
        return reader();
    }

    @Override
    public boolean mayOperate() {
        return user.rights().operate();
    }

    @Override
    public String author() {
        return user.name();
    }

    @Override
    public void require(Right right) {
        user.require(right);
    }

    @Override
    public Instant now() {
        return clock.instant();
    }

    @Override
    public long write(ToLongFunction<UserChangeWriter> record) {
        if (Thread.currentThread().isInterrupted()) {
            throw CommandRunner.cancelled();
        }
        if (!models.present().isCurrent(now())) {
            throw RequestFailed.notAccepted(
                    "Kafka does not answer the gateway, so nothing was changed. Try again later.");
        }
        turn.end();
        try {
            return record.applyAsLong(writer);
        } catch (ApiError failed) {
            String why = String.valueOf(failed.getMessage());
            throw failed.status() == 504 ? RequestFailed.unknown(why) : RequestFailed.notAccepted(why);
        }
    }

    @Override
    public void settle(Predicate<FederationView> shows) {
        try {
            var _ = models.present()
                    .await(state -> Optional.of(true).filter(any -> shows.test(state.view())), SETTLE_TIME);
        } catch (InterruptedException cancelled) {
            throw CommandRunner.cancelled();
        }
    }
}
