package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.seal.SecretsFileSet;
import io.qonnect.client.changes.seal.SecretsFileSet.Member;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "seal",
        header = "Encrypt the Secrets in files, for Git",
        description = {
            "Encrypts (seals) the values of Secrets in files, so that Git and a hub cluster can hold them."
                    + " Comments, other fields and values that are sealed already stay as they are."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect seal -f shop.yaml > sealed.yaml",
            "  qonnect seal -f shop --in-place --public-key federation.pub   # offline",
            "  qonnect seal -f shop --check                # before a commit; needs no key"
        })
public final class SealCommand extends BaseCommand {
    /** More bytes than a file with a public key has, even with white space. */
    private static final int MAX_KEY_FILE = 1024;

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE|FOLDER",
            description =
                    "Applications or manifests (YAML or JSON), a folder of them, or - for standard input; repeatable.")
    List<Path> files = new ArrayList<>();

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NS",
            description =
                    "The namespace in which they are published. Default: that of the application, else of the manifest.")
    @Nullable
    String namespace;

    @Option(
            names = "--public-key",
            paramLabel = "KEY|FILE",
            description = "What `keys public` prints, or a file with it. Default: ask the federation.")
    @Nullable
    String publicKey;

    @Option(
            names = {"-i", "--in-place"},
            description = "Change the files, and those under manifestFiles, instead of printing.")
    boolean inPlace;

    @Option(
            names = "--check",
            description = "Change nothing. List the values that are not sealed, and exit with 1 if there are any.")
    boolean check;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        checkOptions();
        List<Member> all = SecretsFileSet.read(files, namespace, System.in);
        all.stream()
                .filter(file -> file.content().generatesSecrets())
                .forEach(file -> console().message(WarningCode.SECRETS_GENERATED.of(file.name())));
        List<Member> clear = all.stream()
                .filter(file -> !file.content().clearValues().isEmpty())
                .toList();
        if (check) {
            clear.forEach(file -> file.content()
                    .clearValues()
                    .forEach(place -> console().data(file.name() + ": " + place + " is not sealed")));
            return clear.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
        }
        if (inPlace) {
            sealInPlace(clear);
        } else {
            print(all.get(0), clear);
        }
        if (clear.isEmpty()) {
            console().message("No Secret has a value that is not sealed.");
        }
        return ExitCode.OK;
    }

    private void checkOptions() {
        if (check && inPlace) {
            throw RequestFailed.usage("--check changes nothing, so it does not go with --in-place.");
        }
        if (inPlace && files.contains(SecretsFileSet.STANDARD_INPUT)) {
            throw RequestFailed.usage("--in-place changes files. Leave it out to seal standard input.");
        }
        if (!check && !inPlace && (files.size() > 1 || Files.isDirectory(files.get(0)))) {
            throw RequestFailed.usage(
                    "Only one file can be printed. Add --in-place to seal a folder or several files.");
        }
        if (namespace != null && !DnsLabel.is(namespace)) {
            throw RequestFailed.usage(
                    "-n is " + SafeText.quoted(namespace) + "; a namespace has at most 63 of a-z, 0-9 and '-'.");
        }
    }

    private void print(Member file, List<Member> clear) {
        clear.stream().filter(other -> !other.equals(file)).findFirst().ifPresent(other -> {
            throw RequestFailed.refused(
                    file.name() + " names " + other.name() + " under manifestFiles, which has values that are not"
                            + " sealed. Add --in-place to seal that file too.");
        });
        if (clear.isEmpty()) {
            console().raw(file.content().text());
        } else {
            console().raw(SecretsFileSet.seal(file, key()));
            report(file);
        }
    }

    /** Seals all files before it writes the first, so that a refusal changes nothing. */
    private void sealInPlace(List<Member> clear) {
        if (clear.isEmpty()) {
            return;
        }
        PublicSealingKey key = key();
        Map<Member, String> sealed = new LinkedHashMap<>();
        clear.forEach(file -> sealed.put(file, SecretsFileSet.seal(file, key)));
        sealed.forEach((file, text) -> {
            try {
                SecretsFileSet.write(file, text);
            } catch (IOException e) {
                throw RequestFailed.unknown(file.name() + " cannot be replaced, so its values are not sealed ("
                        + e.getClass().getSimpleName()
                        + "). Check the rights of its folder, and run the command again.");
            }
            report(file);
        });
    }

    private void report(Member file) {
        console()
                .message(file.name() + ": sealed "
                        + String.join(", ", file.content().clearValues()));
    }

    private PublicSealingKey key() {
        if (publicKey == null) {
            return connection
                    .sealing()
                    .filter(status -> !status.undone())
                    .map(SealingStatus::publicKey)
                    .orElseThrow(() -> RequestFailed.notAccepted(
                            "The federation does not seal Secrets, or this user may not read " + Topics.KEYS
                                    + ". Give --public-key, or turn sealing on: docs/tasks/encrypt-secrets.md."));
        }
        try {
            return PublicSealingKey.parse(contentOrText(publicKey).strip());
        } catch (SealException wrong) {
            throw RequestFailed.refused(
                    "--public-key " + wrong.getMessage() + ", and names no file with one. Use what `"
                            + console().commands().of("keys public") + "` prints.");
        }
    }

    private static String contentOrText(String argument) {
        try (InputStream in = Files.newInputStream(Path.of(argument))) {
            return new String(in.readNBytes(MAX_KEY_FILE), StandardCharsets.UTF_8).replace("\uFEFF", "");
        } catch (IOException | InvalidPathException noFile) {
            return argument;
        }
    }
}
