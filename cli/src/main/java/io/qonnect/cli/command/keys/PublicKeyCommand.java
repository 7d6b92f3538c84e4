package io.qonnect.cli.command.keys;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.kb.seal.PublicSealingKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "public",
        header = "Print the public key",
        description =
                "Prints the public key for which values are sealed: the federation's, or that of --file or --secret. Anybody may know it.",
        footer = {"", "Example:", "  qonnect keys public > federation.pub"})
final class PublicKeyCommand extends BaseCommand {
    @Mixin
    KeyringStoreOptions place = new KeyringStoreOptions();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        PublicSealingKey key = place.store()
                .map(store -> new KeyringEditor(store).keys().newest())
                .orElseGet(() -> connection
                        .sealing()
                        .orElseThrow(KeysCommand::notSealing)
                        .publicKey());
        console().data(key.text());
        return ExitCode.OK;
    }
}
