package io.qonnect.gateway.command;

import io.qonnect.cli.CommandExecutor;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.served.CommandRequest;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.access.User;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs command lines for users who have logged in, with the command line's own classes. Thread safe. */
public final class CommandRunner {
    private static final Logger LOG = LoggerFactory.getLogger(CommandRunner.class);

    /** The most namespaces without applications for which one command line makes the login look up rights. */
    private static final int MAX_LOOKUPS = 8;

    private final Backend backend;
    private final WorkTurn.Lanes lanes = WorkTurn.Lanes.create();

    /** The models and connections that the commands of all users share. */
    record Backend(
            GatewayModels models,
            UserChangeWriter writer,
            Function<Collection<String>, DiagnosisInput.Kafka> brokers,
            InstantSource clock) {}

    /**
     * Creates the runner.
     *
     * @param brokers inspects the gateway's Kafka for {@code doctor}, given the names of the clusters
     */
    public CommandRunner(
            GatewayModels models,
            UserChangeWriter writer,
            Function<Collection<String>, DiagnosisInput.Kafka> brokers,
            InstantSource clock) {
        backend = new Backend(models, writer, brokers, clock);
    }

    /**
     * Runs a command on this thread, and returns its exit code. An interrupt ends the command. The writers may block: no lock is held meanwhile.
     *
     * @param rightsIn looks up the user's present rights, also in the given namespace; may block, and may throw {@link ApiError}
     */
    public int run(CommandRequest request, User user, Function<String, Rights> rightsIn, Writer out, Writer err) {
        WorkTurn turn = new WorkTurn(lanes);
        PrintWriter messages = new PrintWriter(turn.endingBefore(err), true);
        try {
            if (backend.models().present().currentAt().isEmpty()) {
                throw RequestFailed.notAccepted("The gateway has not read the topics yet. If this lasts, see its log.");
            }
            CommandUser caller = new CommandUser(user, rightsIn, backend.clock());
            if (!user.rights().showsAll()) {
                namedWithoutApplications(request.arguments()).forEach(caller::lookUp);
            }
            // parsing a document takes many times its size
            turn.beginRead();
            return CommandExecutor.serve(
                    request,
                    new ModelFederationAccess(backend, caller, turn, messages::println),
                    new PrintWriter(turn.endingBefore(out)),
                    messages);
        } catch (RequestFailed failed) {
            failed.sentences().forEach(messages::println);
            return ExitCode.of(failed);
        } catch (RuntimeException | StackOverflowError bug) {
            if (Thread.currentThread().isInterrupted()) {
                return ExitCode.UNKNOWN;
            }
            LOG.error("A command failed. user={}", user.name(), bug);
            messages.println("Internal error. This is a bug of qonnect; the gateway's log shows where.");
            return ExitCode.INTERNAL;
        } finally {
            turn.release();
        }
    }

    /** Returns the namespaces among the words that have no application now, but a deleted one, a refused one or a tenant. */
    private List<String> namedWithoutApplications(List<String> arguments) {
        FederationModel model = backend.models().present();
        Set<String> known = model.read(state -> Stream.concat(
                        Stream.concat(state.view().wishes().keySet().stream(), state.view().refusedNames().stream())
                                .map(AppKey::namespace),
                        state.view().tenants().keySet().stream())
                .collect(Collectors.toSet()));
        return arguments.stream()
                .flatMap(word -> Stream.of(word.replaceFirst("^-n", "").split("[/=:,]")))
                .filter(word -> DnsLabel.is(word)
                        && known.contains(word)
                        && !model.namespaces().contains(word))
                .distinct()
                .limit(MAX_LOOKUPS)
                .toList();
    }

    /** Returns the failure that ends a command whose thread was interrupted, and keeps the thread marked. */
    static RequestFailed cancelled() {
        Thread.currentThread().interrupt();
        return RequestFailed.unknown("The command was ended before it was done. What it has changed stays changed.");
    }
}
