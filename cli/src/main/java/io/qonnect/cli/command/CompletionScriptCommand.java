package io.qonnect.cli.command;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the completion script for a shell. */
@Command(
        name = "completion",
        header = "Print a completion script for bash or zsh",
        description = "Prints a shell completion script. Source it from the shell's start-up file.",
        footer = {
            "",
            "Example:",
            "  qonnect completion bash > ~/.qonnect-completion",
            "  echo 'source ~/.qonnect-completion' >> ~/.bashrc"
        })
final class CompletionScriptCommand extends BaseCommand {
    /**
     * The program name for which the shell registers the completion. The completion works regardless of the folder that
     * the program is in.
     */
    static final String PROGRAM = "qonnect";

    enum Shell {
        bash,
        /** zsh gets the bash script, which turns on zsh's bash emulation. */
        zsh
    }

    @Parameters(index = "0", paramLabel = "SHELL", description = "One of ${COMPLETION-CANDIDATES}.")
    Shell shell = Shell.bash;

    @Override
    public Integer call() {
        console().raw(AutoComplete.bash(PROGRAM, spec.root().commandLine()));
        return ExitCode.OK;
    }
}
