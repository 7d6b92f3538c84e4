package io.qonnect.cli.command.keys;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.render.Table;
import io.qonnect.client.keys.KeyUsage;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.client.keys.KeyringStore;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "list",
        header = "List the keys",
        description =
                "Lists the keys that the federation has, oldest first, and how many applications need each. With --file or --secret, lists the keys there.",
        footer = {"", "Examples:", "  qonnect keys list", "  qonnect keys list --file keys-backup.json"})
final class ListKeysCommand extends BaseCommand {
    @Mixin
    KeyringStoreOptions place = new KeyringStoreOptions();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        Optional<KeyringStore> store = place.store();
        if (store.isPresent()) {
            Keyring keys = new KeyringEditor(store.get()).keys();
            Table table = new Table(List.of("KEY", "STATE"));
            keys.keyIds()
                    .forEach(id -> table.row(List.of(id, id.equals(keys.newest().id()) ? "Seals" : "Opens")));
            console().raw(table.text());
        } else {
            FederationView view = connection.view(ViewTopic.Applications);
            SealingStatus status = view.sealing().orElseThrow(KeysCommand::notSealing);
            console().raw(table(status, KeyUsage.byKey(view.wishes().values())).text());
            if (status.undone()) {
                console().message("Sealing is undone: values are stored in clear.");
            }
        }
        return ExitCode.OK;
    }

    static Table table(SealingStatus status, Map<String, Set<AppKey>> users) {
        Set<String> ids = new LinkedHashSet<>(status.keyIds());
        ids.addAll(users.keySet());
        Table table = new Table(List.of("KEY", "STATE", "APPLICATIONS"));
        ids.forEach(id -> table.row(List.of(
                id,
                state(status, id),
                Integer.toString(users.containsKey(id) ? users.get(id).size() : 0))));
        return table;
    }

    private static String state(SealingStatus status, String id) {
        if (!status.keyIds().contains(id)) {
            return "Missing";
        }
        return id.equals(status.publicKey().id()) && !status.undone() ? "Seals" : "Opens";
    }
}
