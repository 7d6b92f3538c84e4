package io.qonnect.cli.command;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Completes the last word of a command line for kubectl, which calls {@code kubectl_complete-qonnect}. */
@Command(
        name = "complete",
        header = "Complete a word for kubectl's plugin",
        hidden = true,
        description = "Prints how the last word may go on, one per line, then kubectl's directive.",
        footer = {"", "Example:", "  qonnect complete -- get clus"})
final class KubectlCompletionCommand extends BaseCommand {
    /** The completion directive that tells kubectl not to complete file names. */
    private static final String NO_FILES = ":4";
    /** The default completion directive, with which kubectl completes file names. */
    private static final String FILES = ":0";

    @Parameters(arity = "0..*", paramLabel = "WORD", description = "The words so far, the unfinished one last.")
    List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
        String[] args = words.isEmpty() ? new String[] {""} : words.toArray(String[]::new);
        String prefix = args[args.length - 1];
        List<CharSequence> endings = new ArrayList<>();
        AutoComplete.complete(spec.root(), args, args.length - 1, prefix.length(), 0, endings);
        endings.forEach(ending -> console().data(prefix + ending));
        console().data(endings.isEmpty() ? FILES : NO_FILES);
        return ExitCode.OK;
    }
}
