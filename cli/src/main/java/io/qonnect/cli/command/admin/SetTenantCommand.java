package io.qonnect.cli.command.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.operation.SetTenant;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.tenant.Allowance;
import io.qonnect.kb.tenant.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "tenant",
        header = "Limit what the applications of a namespace may use",
        description =
                "Limits what the applications of a namespace may use. Limits that are not named stay; an empty value removes one.",
        footer = {"", "Example:", "  qonnect set tenant shop --clusters fog-cost,edge-cost --cpu 8"})
public final class SetTenantCommand extends BaseCommand {
    @Parameters(
            index = "0",
            paramLabel = "NAMESPACE",
            description = "The namespace, or " + Tenant.DEFAULT + " for every namespace without a tenant.")
    String namespace = "";

    @Option(
            names = "--clusters",
            paramLabel = "LIST",
            description = "The clusters that it may use, with commas. Default: all.")
    @Nullable
    String clusters;

    @Option(
            names = "--hosts",
            paramLabel = "LIST",
            description = "The host names that it may serve; *.NAME for all below one. Default: none.")
    @Nullable
    String hosts;

    @Option(
            names = "--kinds",
            paramLabel = "LIST",
            description = "Further custom kinds that it may use, as Kind.group.")
    @Nullable
    String kinds;

    @Option(
            names = "--pod-security",
            paramLabel = "baseline|restricted",
            description = "The Pod Security Standard that its manifests must meet. Default: baseline.")
    @Nullable
    String podSecurity;

    @Option(names = "--components", paramLabel = "N", description = "The most components.")
    @Nullable
    String components;

    @Option(
            names = "--cpu",
            paramLabel = "QUANTITY",
            description = "The most CPU that its pods request, such as 8 or 500m.")
    @Nullable
    String cpu;

    @Option(
            names = "--memory",
            paramLabel = "QUANTITY",
            description = "The most memory that its pods request, such as 16Gi.")
    @Nullable
    String memory;

    @Option(
            names = "--storage",
            paramLabel = "QUANTITY",
            description = "The most storage that its PVCs request, such as 100Gi.")
    @Nullable
    String storage;

    @Option(
            names = "--enforce",
            paramLabel = "true|false",
            description = "Whether the clusters also enforce the quota where pods start. Default: false.")
    @Nullable
    String enforce;

    @Option(
            names = "--rollout-room",
            paramLabel = "PERCENT",
            description = "The room for roll-outs that an enforced quota leaves, such as 25%%.")
    @Nullable
    String rolloutRoom;

    @Option(
            names = "--allow",
            paramLabel = "LIST=NAMES",
            description =
                    "Further names that it may use, such as priorityClasses=high,batch. Replaces the tenant's names in that list. Repeatable.")
    List<String> allow = new ArrayList<>();

    @Option(
            names = "--take-over",
            description = "Go on although a Tenant resource owns the tenant, and end that ownership.")
    boolean takeOver;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        ChangeContext context = connection.change(ChangeHeaders.NONE.takingOver(takeOver));
        ObjectNode document = TenantDocumentCodec.of(TenantLimitPredictor.tenant(context.applications(), namespace)
                .orElse(Tenant.builder(namespace, 0).build()));
        ObjectNode limits = document.withObjectProperty("spec");
        setList(limits, "clusters", clusters);
        setList(limits, "hosts", hosts);
        setList(limits, "kinds", kinds);
        setValue(limits, "podSecurity", podSecurity);
        ObjectNode quota = limits.withObjectProperty("quota");
        setValue(quota, "components", components);
        setValue(quota, "cpu", cpu);
        setValue(quota, "memory", memory);
        setValue(quota, "storage", storage);
        setValue(quota, "enforce", enforce);
        setValue(quota, "rolloutRoom", rolloutRoom);
        for (String option : allow) {
            String[] listAndNames = option.split("=", 2);
            if (listAndNames.length < 2) {
                throw RequestFailed.refused("--allow " + SafeText.quoted(option)
                        + " names no list. Write LIST=NAMES, such as priorityClasses=high,batch. The lists are "
                        + String.join(", ", Allowance.fields()) + ".");
            }
            setList(limits.withObjectProperty("allow"), listAndNames[0].strip(), listAndNames[1]);
        }
        new TenantPublisher(connection, console(), context).run(new SetTenant(namespace, document));
        console().data("The limits of " + namespace + " hold for what is published from now on.");
        console().suggestNext("get tenants");
        return ExitCode.OK;
    }

    private static void setList(ObjectNode limits, String field, @Nullable String optionValue) {
        if (optionValue != null) {
            Stream.of(optionValue.split(","))
                    .map(String::strip)
                    .filter(item -> !item.isEmpty())
                    .forEach(limits.putArray(field)::add);
        }
    }

    private static void setValue(ObjectNode parent, String field, @Nullable String optionValue) {
        if (optionValue == null) {
            return;
        }
        if (optionValue.isEmpty()) {
            parent.remove(field);
        } else if (optionValue.matches("[0-9]{1,18}")) {
            parent.put(field, Long.parseLong(optionValue));
        } else if (optionValue.matches("true|false")) {
            parent.put(field, Boolean.parseBoolean(optionValue));
        } else {
            parent.put(field, optionValue);
        }
    }
}
