package io.qonnect.cli.command.application;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.change.GenerationCheck;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.Console;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.change.ApplicationChange;
import io.qonnect.client.change.ApplicationChangeService;
import io.qonnect.client.change.SentChange;
import io.qonnect.client.publish.generated.GeneratedValueNotes;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.seal.SealingStatus;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link ApplicationChangeService} to the options of a command, and turns its refusals into exit codes.
 */
final class CommandLineChanges implements ApplicationChangeService.Federation {
    private final ConnectionOptions connection;
    private final Optional<FederationView> view;
    private final ApplicationChangeService service = new ApplicationChangeService(this, Clock.systemUTC());

    /** The topic {@code keys} for a user without a view, which is read only for a document with Secrets. */
    private Optional<SealingStatus> keys = Optional.empty();

    private boolean hasReadKeys;

    /**
     * Creates the connection.
     *
     * @param view contains the accepted applications; empty = the Kafka user may not read
     */
    CommandLineChanges(ConnectionOptions connection, Optional<FederationView> view) {
        this.connection = connection;
        this.view = view;
    }

    ApplicationChangeService service() {
        return service;
    }

    /** Returns a change whose generated values have their stored values. A user who may not read leaves that to Intake. */
    ApplicationChange keepGeneratedValues(ApplicationChange change, Console console) {
        if (view.isPresent()) {
            return require(service.keepGeneratedValues(change, console::message));
        }
        change.documentWithGeneratedValues()
                .ifPresent(document ->
                        GeneratedValueNotes.withoutFederation(document.value()).forEach(console::message));
        return change;
    }

    /** Sends a change, so that the user's next command builds on it. */
    SentChange send(ApplicationChange change) {
        SentChange sent = service.send(change);
        connection.federation().settle(sent);
        return sent;
    }

    /** Returns what Intake would accept for a change, and fails if Intake would refuse it. */
    AdmissionResult require(ApplicationChange change) {
        return require(service.check(change.request()));
    }

    /**
     * Fails unless the newest version, accepted or still pending, has the expected generation. Intake lets a repeated
     * change pass as unchanged, which is wrong for a command that means one step from the version in force.
     */
    void requireGeneration(AppKey application, ExpectedGeneration expected) {
        CurrentVersion newest = afterPendingRecords(application)
                .flatMap(namespace -> namespace.version(application.name()))
                .orElse(null);
        GenerationCheck.problem(expected, application, newest).ifPresent(problem -> {
            throw refusal(application, List.of(problem));
        });
    }

    static AdmissionResult require(AdmissionResult result) {
        if (result.isRefused()) {
            throw refusal(result.wish().application(), result.problems());
        }
        return result;
    }

    /** Returns the change, and fails if the reader refuses its document. */
    static ApplicationChange require(ReadResult<ApplicationChange> read) {
        return read.value()
                .orElseThrow(() -> RequestFailed.refused(
                        withCode(read.sentences(), read.problems().get(0).code())));
    }

    /**
     * Returns the failure for a refused change. Its input counts as invalid only if the reason is not who writes or
     * when.
     */
    static RequestFailed refusal(AppKey application, List<Problem> problems) {
        Problem first = problems.get(0);
        return switch (first.code()) {
            case ErrorCodes.APPLICATION_OWNED ->
                RequestFailed.notAccepted(withCode(
                        List.of("The command " + first.found() + ". " + first.fix() + ". Nothing was changed."),
                        first.code()));
            case ErrorCodes.GENERATION_CONFLICT ->
                RequestFailed.notAccepted(withCode(
                        List.of("The change " + first.found() + ". Nothing was changed. To see its versions: "
                                + SuggestedCommandFormatter.programName() + " history "
                                + DisplayFormatter.app(application)),
                        first.code()));
            default ->
                RequestFailed.refused(
                        withCode(problems.stream().map(Problem::sentence).toList(), first.code()));
        };
    }

    /** Adds the error code, which is the one that a dead letter and the API would give. */
    static List<String> withCode(List<String> sentences, String code) {
        return Stream.concat(sentences.stream(), Stream.of("Error code: " + code))
                .toList();
    }

    @Override
    public <T> T read(Function<FederationView, T> query) {
        return query.apply(view.orElseGet(FederationView::new));
    }

    @Override
    public <T> T readPlacements(Function<FederationView, T> query) {
        // the view of a dry run has the decisions already, and the reports with them
        return view.filter(known -> known.decisionState().systemId().isEmpty())
                .flatMap(partial -> connection.viewIfAllowed(
                        ConnectionOptions.ViewTopic.Applications,
                        ConnectionOptions.ViewTopic.Clusters,
                        ConnectionOptions.ViewTopic.Profiles,
                        ConnectionOptions.ViewTopic.Decisions,
                        ConnectionOptions.ViewTopic.Reports))
                .map(query)
                .orElseGet(() -> read(query));
    }

    @Override
    public Optional<NamespaceState> afterPendingRecords(AppKey application) {
        return view.map(known -> connection.newest(known, application).namespace());
    }

    @Override
    public long send(AppKey application, byte @Nullable [] value, ChangeHeaders headers) {
        return connection.federation().sendSpec(application, value, headers).offset();
    }

    @Override
    public List<Wish> keptVersions(AppKey application) {
        return connection.keptVersions(application);
    }

    @Override
    public Optional<SealingStatus> sealing() {
        if (view.isPresent()) {
            return view.get().sealing();
        }
        if (!hasReadKeys) {
            keys = connection.sealing();
            hasReadKeys = true;
        }
        return keys;
    }
}
