package io.qonnect.cli.command;

import io.qonnect.cli.access.GatewayCall;
import io.qonnect.cli.command.admin.AclsCommand;
import io.qonnect.cli.command.admin.AdoptEtcdCommand;
import io.qonnect.cli.command.admin.BackupCommand;
import io.qonnect.cli.command.admin.ContextCommand;
import io.qonnect.cli.command.admin.RestoreCommand;
import io.qonnect.cli.command.admin.ResumeCommand;
import io.qonnect.cli.command.application.DeleteCommand;
import io.qonnect.cli.command.application.DiffCommand;
import io.qonnect.cli.command.application.HistoryCommand;
import io.qonnect.cli.command.application.InitCommand;
import io.qonnect.cli.command.application.MoveCommand;
import io.qonnect.cli.command.application.PauseCommand;
import io.qonnect.cli.command.application.PublishCommand;
import io.qonnect.cli.command.application.RollbackCommand;
import io.qonnect.cli.command.application.RolloutCommand;
import io.qonnect.cli.command.application.SealCommand;
import io.qonnect.cli.command.application.UnpauseCommand;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.cluster.CordonCommand;
import io.qonnect.cli.command.cluster.DrainCommand;
import io.qonnect.cli.command.cluster.InstallCommand;
import io.qonnect.cli.command.cluster.JoinCommand;
import io.qonnect.cli.command.cluster.PublishReadingCommand;
import io.qonnect.cli.command.cluster.RbacCommand;
import io.qonnect.cli.command.cluster.RemoveCommand;
import io.qonnect.cli.command.cluster.RevokeCommand;
import io.qonnect.cli.command.cluster.UncordonCommand;
import io.qonnect.cli.command.inspect.AdviseCommand;
import io.qonnect.cli.command.inspect.BacktestCommand;
import io.qonnect.cli.command.inspect.DescribeCommand;
import io.qonnect.cli.command.inspect.DoctorCommand;
import io.qonnect.cli.command.inspect.EventsCommand;
import io.qonnect.cli.command.inspect.ExplainCommand;
import io.qonnect.cli.command.inspect.GetCommand;
import io.qonnect.cli.command.inspect.LogsCommand;
import io.qonnect.cli.command.inspect.SavingsReportCommand;
import io.qonnect.cli.command.inspect.ScanCommand;
import io.qonnect.cli.command.inspect.TopCommand;
import io.qonnect.cli.command.inspect.WhatIfCommand;
import io.qonnect.cli.command.keys.KeysCommand;
import io.qonnect.cli.command.login.ConsoleCommand;
import io.qonnect.cli.command.login.LoginCommand;
import io.qonnect.cli.command.login.LogoutCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.Terminal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The root command, which prints the help. */
@Command(
        name = "qonnect",
        description = "Places applications on Kubernetes clusters by cost, energy, carbon or speed.",
        versionProvider = VersionCommand.Provider.class,
        exitCodeList = {
            "0:done",
            "1:invalid input, or a check found a fault",
            "2:wrong usage",
            "3:failed, and nothing was changed",
            "4:not finished or outcome unknown, and safe to run again",
            "5:internal error",
            "141:output pipe closed"
        })
public final class RootCommand extends BaseCommand implements Terminal.Owner, GatewayCall.Owner {
    /** The subcommands. Each also needs a place in a {@link io.qonnect.cli.help.CommandGroup}. */
    private static final List<Class<?>> COMMANDS = List.of(
            TestbedCommand.Demo.class,
            TestbedCommand.Up.class,
            TestbedCommand.Down.class,
            InitCommand.class,
            PublishCommand.class,
            PublishReadingCommand.class,
            SealCommand.class,
            GetCommand.class,
            TopCommand.class,
            DescribeCommand.class,
            ExplainCommand.class,
            SetCommand.class,
            MoveCommand.class,
            RolloutCommand.class,
            HistoryCommand.class,
            DiffCommand.class,
            RollbackCommand.class,
            PauseCommand.class,
            UnpauseCommand.class,
            DeleteCommand.class,
            ScanCommand.class,
            InstallCommand.class,
            JoinCommand.class,
            ConsoleCommand.class,
            RbacCommand.class,
            AclsCommand.class,
            CordonCommand.class,
            UncordonCommand.class,
            DrainCommand.class,
            RemoveCommand.class,
            RevokeCommand.class,
            ResumeCommand.class,
            EventsCommand.class,
            WhatIfCommand.class,
            AdviseCommand.class,
            SavingsReportCommand.class,
            BacktestCommand.class,
            DoctorCommand.class,
            AdoptEtcdCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            KeysCommand.class,
            LoginCommand.class,
            LogoutCommand.class,
            ContextCommand.class,
            LogsCommand.class,
            CompletionScriptCommand.class,
            KubectlCompletionCommand.class,
            TestbedCommand.Bench.class,
            TestbedCommand.Simulate.class,
            TestbedCommand.Soak.class,
            VersionCommand.class);

    /** The subcommands for shell completion, which need the parsers of all other subcommands. */
    private static final Set<Class<?>> DESCRIBING =
            Set.of(CompletionScriptCommand.class, KubectlCompletionCommand.class);

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    boolean version;

    private final Terminal terminal;
    private final Optional<GatewayCall> gatewayCall;

    /**
     * Creates the root of one command line.
     *
     * @param gatewayCall empty = the command runs on the user's machine
     */
    public RootCommand(Terminal terminal, Optional<GatewayCall> gatewayCall) {
        this.terminal = terminal;
        this.gatewayCall = gatewayCall;
    }

    @Override
    public Terminal terminal() {
        return terminal;
    }

    @Override
    public Optional<GatewayCall> gatewayCall() {
        return gatewayCall;
    }

    /**
     * Returns only the subcommands that a command line with this first word needs. Building the parsers of all
     * subcommands takes longer than running most commands.
     */
    public static List<Class<?>> subcommands(String firstWord) {
        return COMMANDS.stream()
                .filter(command -> command.getAnnotation(Command.class).name().equals(firstWord))
                .filter(command -> !DESCRIBING.contains(command))
                .findFirst()
                .<List<Class<?>>>map(List::of)
                .orElse(COMMANDS);
    }

    @Override
    public Integer call() {
        spec.commandLine().usage(console().out());
        return ExitCode.OK;
    }
}
