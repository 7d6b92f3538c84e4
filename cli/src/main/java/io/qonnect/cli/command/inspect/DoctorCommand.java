package io.qonnect.cli.command.inspect;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.cli.access.FederationAccess;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.EtcdOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.DiagnosisFormatter;
import io.qonnect.client.analysis.doctor.Diagnosis;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.sources.LatestReadings;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.tenant.TenantResolver;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "doctor",
        header = "Find problems, and say how to fix them",
        description = {
            "Checks Kafka, topics, the log of decisions, etcd, the lead, scoring, sources, clusters and "
                    + "applications, and says what to do, beginning with what is down. Changes nothing.",
            "Exit code 0: no problem (there may be warnings); 1: a problem was found."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect doctor",
            "  qonnect doctor -o json | jq '.findings[] | select(.level != \"ok\")'"
        })
public final class DoctorCommand extends BaseCommand {
    /**
     * The installation id under which the lead's keys are looked up in etcd, if the {@code decisions} topic names none.
     */
    private static final String DEFAULT_SYSTEM_ID = "qonnect";

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    EtcdOption etcd = new EtcdOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Output output = Output.text;

    @Option(
            names = "--details",
            description = "List every finding of a cause, each with what Kafka, etcd or the lead said.")
    boolean details;

    enum Output {
        text,
        json
    }

    @Override
    public Integer call() {
        Diagnosis diagnosis = diagnose();
        if (!diagnosis.healthy()) {
            // check a second time, so that changes that were in progress during the first check are not reported as
            // problems
            diagnosis = diagnose();
        }
        if (output == Output.json) {
            Map<String, Object> page = new LinkedHashMap<>();
            page.put("healthy", diagnosis.healthy());
            page.put("findings", diagnosis.findings());
            console().raw(DisplayFormatter.json(page));
        } else {
            console().page(DiagnosisFormatter.text(diagnosis, details));
        }
        console().suggestNext("events --last 200");
        return diagnosis.healthy() ? ExitCode.OK : ExitCode.REFUSED;
    }

    private Diagnosis diagnose() {
        DiagnosisInput snapshot = observe();
        List<AppStatus> applications = connection.federation().statuses(snapshot.view());
        if (snapshot.kafka().fault() == null && !snapshot.view().visibility().showsAll()) {
            return Diagnosis.ofVisible(
                    snapshot, applications, connection.federation().mayOperate());
        }
        boolean hasTenants = snapshot.kafka().fault() == null
                && TenantResolver.allDeclared(snapshot.view().tenants())
                        .findAny()
                        .isPresent();
        return Diagnosis.of(
                snapshot,
                applications,
                hasTenants ? connection.keptVersions(new ApplicationVersionCollector())::wishes : KeptVersions.NONE);
    }

    private DiagnosisInput observe() {

        FederationView view = new FederationView();
        LatestReadings readings = new LatestReadings();
        FederationAccess.Inspection reading =
                connection.federation().inspect(view, readings, ViewTopic.anyOf(ViewTopic.values()));
        String systemId = view.decisionState().systemId().orElse(DEFAULT_SYSTEM_ID);
        List<DiagnosisInput.Etcd> members = etcd.members(connection, systemId);
        Instant now = Clock.systemUTC().instant();
        return new DiagnosisInput(
                console().commands(),
                connection.isContext(),
                now,
                reading.kafka(),
                members,
                view,
                reading.cited(),
                readings.all(now));
    }
}
