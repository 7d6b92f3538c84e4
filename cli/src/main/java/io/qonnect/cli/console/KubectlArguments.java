package io.qonnect.cli.console;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Rearranges a command line that kubectl would take into the form that the parser knows. */
public final class KubectlArguments {
    private static final String WITH_VALUE = "-n|--namespace|--context|--bootstrap-servers|--kafka-config";

    private KubectlArguments() {}

    /**
     * Moves the options that stand before or within the command behind it, turns {@code get events} into {@code events},
     * drops the kind from {@code rollout status app NAME}, and completes a bare {@code --dry-run} of the commands that have only one kind of dry run.
     */
    public static String[] normalize(String... args) {
        List<String> words = new ArrayList<>(List.of(args));
        moveOptionsBehind(words, 0);
        if (!words.isEmpty() && words.get(0).matches("get|rollout|set")) {
            moveOptionsBehind(words, 1);
        }
        // a number is the generation of an application that is called app
        if (words.size() > 3
                && String.join(" ", words.subList(0, 4))
                        .matches("rollout [a-z]+ (app|application)s? (?!-|[0-9]+$).+")) {
            words.remove(2);
        }
        if (words.size() > 1 && words.get(0).equals("get") && words.get(1).matches("ev|events?")) {
            words.remove(0);
            words.set(0, "events");
        }
        if (String.join(" ", words).matches("(?s)(move|rollback|rollout undo|set qos|set placement) .*")) {
            int dryRun = words.indexOf("--dry-run");
            if (dryRun >= 0
                    && (dryRun == words.size() - 1 || !words.get(dryRun + 1).matches("(?i)server|client|none"))) {
                words.set(dryRun, "--dry-run=server");
            }
        }
        return words.toArray(String[]::new);
    }

    /** Moves the options for the namespace and the connection that begin at an index behind the other words. */
    private static void moveOptionsBehind(List<String> words, int from) {
        int end = from;
        while (end < words.size() && words.get(end).matches("-A|--all-namespaces|-n.+|(" + WITH_VALUE + ")(=.*)?")) {
            end += words.get(end).matches(WITH_VALUE) ? 2 : 1;
        }
        int last = words.contains("--") ? words.indexOf("--") : words.size();
        if (end < last) {
            Collections.rotate(words.subList(from, last), from - end);
        }
    }
}
