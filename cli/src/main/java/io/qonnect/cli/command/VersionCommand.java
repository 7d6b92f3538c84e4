package io.qonnect.cli.command;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

@Command(
        name = "version",
        header = "Show the version",
        description = "Shows the version.",
        footer = {"", "Example:", "  qonnect version"})
final class VersionCommand extends BaseCommand {
    @Override
    public Integer call() {
        console().data(text());
        console().suggestNext("--help");
        return ExitCode.OK;
    }

    /** Provides the text of {@code --version}. */
    static final class Provider implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {text()};
        }
    }

    private static String text() {
        return "qonnect " + version() + " (Java " + Runtime.version() + ")";
    }

    private static String version() {
        String version = VersionCommand.class.getPackage().getImplementationVersion();
        return version == null ? "development" : version;
    }
}
