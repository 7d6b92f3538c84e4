package io.qonnect.cli.command.application;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.change.ApplicationChange;
import io.qonnect.client.change.MoveByHand;
import io.qonnect.client.publish.NewestSpecFinder;
import io.qonnect.client.publish.StoredSpecReader;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.ComponentDataStatus;
import io.qonnect.client.view.DryRunResult;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.MoveByHandExplainer;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "move",
        description = {
            "Moves a component to a cluster by hand. It stays there until it is handed back.",
            "If that cluster is lost or drained, the component runs elsewhere and returns afterwards.",
            "Of a component in several clusters, the copy in the worst one moves. Sites (clusters: All) do not move."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect move bookinfo/details fog-cost --wait",
            "  qonnect move retail/shop web fog-2 --dry-run=server",
            "  qonnect move bookinfo/details --hand-back"
        })
public final class MoveCommand extends BaseCommand {
    @Parameters(
            index = "0",
            paramLabel = "APP/COMPONENT",
            description =
                    "The component; also APP COMPONENT, or NAMESPACE/APP/COMPONENT. APP alone if it has only one.")
    String name = "";

    @Parameters(
            index = "1..2",
            arity = "0..2",
            paramLabel = "CLUSTER",
            description = "The cluster; none with --hand-back.")
    List<String> more = List.of();

    @Option(names = "--hand-back", description = "Let QONNECT choose the cluster again.")
    boolean handBack;

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Mixin
    RepublishOptions options = new RepublishOptions("where each component would go, and why");

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        options.check();
        if (more.size() == (handBack ? 2 : 0)) {
            throw RequestFailed.usage(
                    handBack
                            ? "--hand-back takes no cluster."
                            : "To which cluster? Name it after the component, or give --hand-back.");
        }
        String cluster = handBack ? null : new ClusterNameConverter().convert(more.get(more.size() - 1));
        ApplicationName typed = more.size() == (handBack ? 1 : 2)
                ? namespace.parse(name, more.get(0))
                : namespace.parse(name, ApplicationName.Form.ComponentOrApplication);
        FederationView view = DryRunExecutor.view(connection);
        ApplicationName.Target target = typed.toChange(view);
        AppKey key = target.application();
        NewestSpecFinder.NewestSpec base = connection.newest(view, key);
        ApplicationSpec before =
                StoredSpecReader.written(view, base.existing().orElseThrow(() -> ApplicationName.notFound(view, key)));
        MoveByHand move = new MoveByHand(
                key, target.component() == null ? onlyComponent(key, before) : target.component(), cluster);
        ApplicationSpec after = move.applyTo(before);
        if (handBack && after.equals(before)) {
            console().message(move.component() + " was not moved by hand, so nothing changes.");
            return ExitCode.OK;
        }
        ApplicationChange change = CommandLineChanges.require(ApplicationChange.republishing(
                key, after, options.takeOver.headers().expecting(base.expected())));
        return run(view, move, change);
    }

    /** Returns the component that can be meant when only the application is named. */
    private String onlyComponent(AppKey key, ApplicationSpec spec) {
        List<String> names = handBack && !spec.movesByHand().isEmpty()
                ? List.copyOf(spec.movesByHand().keySet())
                : spec.components().stream()
                        .filter(component -> !EntrySplitter.isSplitOff(component))
                        .map(ComponentSpec::name)
                        .toList();
        if (names.size() > 1) {
            throw RequestFailed.usage("Which component of " + DisplayFormatter.app(key) + "? Name one of "
                    + String.join(", ", names) + ", such as " + DisplayFormatter.app(key) + "/" + names.get(0) + ".");
        }
        return names.get(0);
    }

    private int run(FederationView view, MoveByHand move, ApplicationChange change) {
        CommandLineChanges changes = new CommandLineChanges(connection, Optional.of(view));
        AdmissionResult asOwner = CommandLineChanges.require(changes.service().checkAsOwner(change.request()));
        if (options.isDryRun() || !handBack) {
            DryRunResult outlook = changes.service().preview(asOwner).outlook();
            move.requirePossible(view, asOwner.wish().wanted().orElseThrow(), outlook);
            if (options.isDryRun()) {
                DryRunExecutor.show(console(), options.output, outlook);
                changes.service().dataWarnings(asOwner).forEach(console()::message);
                console().message("Nothing was published. To do it, leave out --dry-run.");
                return ExitCode.OK;
            }
            outlook.places().stream()
                    .filter(place -> !place.component().equals(move.component())
                            && place.now() != null
                            && place.then() != null
                            && !place.now().equals(place.then()))
                    .forEach(place -> console()
                            .message(place.component() + " moves too, from " + place.now() + " to " + place.then()
                                    + "."));
            ComponentDataStatus.of(view, move.application().component(move.component()))
                    .filter(data -> !data.home().equals(move.cluster()))
                    .ifPresent(data -> console()
                            .message(move.component() + " takes its data along, and is stopped for a while ("
                                    + data.describeCost() + ")."));
            List<DryRunResult.Place> slots = outlook.places().stream()
                    .filter(place -> place.component().equals(move.component()))
                    .toList();
            slots.stream()
                    .filter(place -> slots.size() > 1
                            && place.now() != null
                            && !place.now().equals(place.then()))
                    .forEach(place -> console()
                            .message("The copy in " + place.now() + " moves; the other copies of " + move.component()
                                    + " stay."));
        }
        refuseOwned(asOwner.wish(), move);
        AdmissionResult admitted = changes.require(change);
        if (!handBack) {
            console()
                    .message(move.component() + " stays in " + move.cluster()
                            + " while that cluster can run it. To hand it back: "
                            + console()
                                    .commands()
                                    .of(MoveByHandExplainer.handBackArguments(move.application(), move.component())));
        }
        return options.publisher(connection, console(), changes).publish(change, admitted, move::progress);
    }

    /** Fails for an application that a hub owns, with the command that makes the same move in that hub. */
    private void refuseOwned(Wish wish, MoveByHand move) {
        if (wish.owner() != null && !options.takeOver.isWanted()) {
            throw RequestFailed.notAccepted(CommandLineChanges.withCode(
                    List.of(
                            DisplayFormatter.app(move.application()) + " belongs to its Application resource in "
                                    + DisplayFormatter.plain(wish.owner())
                                    + ", so nothing was changed. Run this against that hub:",
                            "  "
                                    + MoveByHandExplainer.annotateCommand(
                                            move.application(),
                                            move.component(),
                                            handBack ? "-" : "=" + move.cluster())),
                    ErrorCodes.APPLICATION_OWNED));
        }
    }
}
