package io.qonnect.cli.console;

import java.util.ArrayList;
import java.util.List;

/** Rearranges a command line that kubectl would take into the form that the parser knows. */
public final class KubectlArguments {
    private static final String WITH_VALUE = "-n|--namespace|--context|--bootstrap-servers|--kafka-config";

    private KubectlArguments() {}

    /** Moves the options that stand before the command behind it, turns {@code get events} into {@code events}, and completes a bare {@code --dry-run} of the commands that have only one kind of dry run. */
    public static String[] normalize(String... args) {
        int command = 0;
        while (command < args.length && args[command].matches("-A|--all-namespaces|-n.+|(" + WITH_VALUE + ")(=.*)?")) {
            command += args[command].matches(WITH_VALUE) ? 2 : 1;
        }
        if (command >= args.length) {
            return args.clone();
        }
        List<String> all = List.of(args);
        List<String> words = new ArrayList<>(all.subList(command, args.length));
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), all.subList(0, command));
        if (words.size() > 1 && words.get(0).equals("get") && words.get(1).matches("ev|events?")) {
            words.remove(0);
            words.set(0, "events");
        }
        if (String.join(" ", words).matches("(?s)(move|rollback|rollout undo|set qos) .*")) {
            int dryRun = words.indexOf("--dry-run");
            if (dryRun >= 0
                    && (dryRun == words.size() - 1 || !words.get(dryRun + 1).matches("(?i)server|client|none"))) {
                words.set(dryRun, "--dry-run=server");
            }
        }
        return words.toArray(String[]::new);
    }
}
