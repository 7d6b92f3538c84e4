package io.qonnect.gateway.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.access.FederationAccess;
import io.qonnect.cli.access.RecordPosition;
import io.qonnect.client.change.SentChange;
import io.qonnect.client.doctor.DiagnosisInput;
import io.qonnect.client.dryrun.DryRunSnapshot;
import io.qonnect.client.history.Savings;
import io.qonnect.client.source.LatestReadings;
import io.qonnect.client.versions.ApplicationVersionCollector;
import io.qonnect.client.versions.SecretValueMasker;
import io.qonnect.client.view.AppStatus;
import io.qonnect.client.view.ChangeVerdict;
import io.qonnect.client.view.DerivedStatusCache;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.TopicRecord;
import io.qonnect.client.view.ViewFeed;
import io.qonnect.client.view.Visibility;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.topic.Topics;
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
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Gives one command copies of the gateway's models that have only what its user may view. The models are locked only while they are copied. */
final class ModelFederationAccess implements FederationAccess {
    private static final String BROKERS = "the gateway's brokers";

    private final GatewayModels models;
    private final Function<Collection<String>, DiagnosisInput.Kafka> brokers;
    private final InstantSource clock;
    private final CommandUser user;
    private final CommandChangeWriter writer;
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
        writer = new CommandChangeWriter(models.present(), backend.writer(), user, turn, clock);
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
        var unused = models.present().read(state -> {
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
    public Optional<FederationView> viewIfAllowed(Predicate<String> topics) {
        return Optional.of(view(topics));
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
    public List<TopicRecord> pendingSpecs(FederationView view, AppKey application) {
        copy(view, Topics.deadLetters(Topics.SPECS)::equals);
        return List.of();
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

    /** Needs the right to change if the document has Secrets: a preview shows whether their values differ, so a viewer could test guesses. */
    @Override
    public void requirePreview(Application document) {
        AppKey key = document.key();
        if (SecretValueMasker.hidesAnything(key, document.spec())) {
            user.requireChange(key.namespace());
        } else {
            user.requireView(key.namespace());
        }
    }

    @Override
    public String author() {
        return user.name();
    }

    @Override
    public RecordPosition sendSpec(AppKey application, byte @Nullable [] value, ChangeHeaders headers) {
        return writer.spec(application, value, headers);
    }

    @Override
    public RecordPosition sendTenant(String namespace, JsonNode document, ChangeHeaders headers) {
        return writer.tenant(namespace, document, headers);
    }

    @Override
    public RecordPosition sendOrder(OperatorOrder order) {
        return writer.order(order);
    }

    @Override
    public RecordPosition changeCluster(String name, UnaryOperator<ClusterRegistration> change) {
        return writer.cluster(name, change);
    }

    @Override
    public void settle(SentChange change) {
        writer.settle(view -> change.verdict(view).outcome() != ChangeVerdict.Outcome.Waiting);
    }
}
