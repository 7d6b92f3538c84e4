package io.qonnect.cli.command.application;

import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Makes the option {@code -f} optional. The option is shared with {@code publish}, which requires it. */
public final class OptionalFile implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
        OptionSpec file = command.findOption("-f");
        return command.remove(file).addOption(file.toBuilder().required(false).build());
    }
}
