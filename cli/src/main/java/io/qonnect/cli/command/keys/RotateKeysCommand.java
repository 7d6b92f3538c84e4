package io.qonnect.cli.command.keys;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.seal.Keyring;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "rotate",
        header = "Add a new key",
        description = {
            "Adds a key, which seals from then on. Nothing is sealed again, and no pod restarts.",
            "Earlier keys stay, because Git, versions and backups have values that were sealed for them."
        },
        footer = {"", "Example:", "  qonnect keys rotate --secret qonnect-keys -n qonnect"})
final class RotateKeysCommand extends BaseCommand {
    @Mixin
    KeyringStoreOptions place = new KeyringStoreOptions();

    @Override
    public Integer call() {
        KeyringEditor editor = place.editor();
        Keyring keys = editor.rotate().keys();
        console()
                .data("Added the key " + keys.newest().id() + " to "
                        + editor.store().name() + ", which now has "
                        + DisplayFormatter.count(keys.keyIds().size(), "key") + ".");
        console()
                .message(
                        "Leads and Streams read it without a restart; `keys list` shows when it seals. Your copy of the keys is outdated now.");
        console().printNext(place.exportCommand());
        return ExitCode.OK;
    }
}
