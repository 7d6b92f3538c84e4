package io.qonnect.cli.command;

import io.qonnect.cli.Console;
import io.qonnect.cli.ExitCode;
import io.qonnect.cli.page.AppDescription;
import io.qonnect.cli.page.ClusterDescription;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.Texts;
import io.qonnect.client.view.View;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        description = {"Shows an application (wish, copies, reasons) or a cluster (values, copies), with its events."},
        footer = {"", "Examples:", "  qonnect describe app bookinfo", "  qonnect describe cluster fog-cost"})
final class DescribeCommand extends BaseCommand {
    enum What {
        app,
        cluster;

        static final class Converter extends KindConverter<What> {
            Converter() {
                super(values());
            }
        }
    }

    @Parameters(
            index = "0",
            paramLabel = "WHAT",
            converter = What.Converter.class,
            completionCandidates = What.Converter.class,
            description = "One of ${COMPLETION-CANDIDATES}; or KIND/NAME.")
    KindConverter.Named<What> what = new KindConverter.Named<>(What.app, null);

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "NAME", description = "One or more names.")
    List<String> more = List.of();

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Mixin
    Connection connection = new Connection();

    @Override
    public Integer call() {
        List<String> names = new What.Converter().someNames(what, more);
        List<AppKey> apps =
                what.kind() == What.app ? names.stream().map(namespace::app).toList() : List.of();
        View view = connection.view(Connection.Part.values());
        apps.forEach(key -> show(application(view, key)));
        if (what.kind() == What.cluster) {
            names.forEach(name -> show(cluster(view, new ClusterName().convert(name))));
        }
        console().next(what.kind() == What.app ? "explain " + Texts.app(apps.get(0)) : "get components");
        return ExitCode.OK;
    }

    private void show(String page) {
        console().raw(Console.colours().states(page));
    }

    private String application(View view, AppKey key) {
        if (!view.wishes().containsKey(key) && view.fold().decision(key).isEmpty()) {
            throw RequestFailed.notAccepted(Arguments.noApplication(Texts.app(key)));
        }
        return AppDescription.text(view, key, console().commands());
    }

    private static String cluster(View view, String name) {
        return ClusterDescription.text(view, name, Instant.now())
                .orElseThrow(() -> RequestFailed.notAccepted("There is no cluster \"" + Texts.plain(name) + "\"."));
    }
}
