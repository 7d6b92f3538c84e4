package io.qonnect.cli.served;

import java.util.Set;

/** The commands that a gateway runs. Any other command needs Kafka, etcd or the user's machine. */
public final class ServedCommands {
    private static final Set<String> NAMES = Set.of(
            "get",
            "top",
            "describe",
            "explain",
            "events",
            "logs",
            "doctor",
            "history",
            "diff",
            "rollback",
            "rollout",
            "publish",
            "apply",
            "delete",
            "set",
            "move",
            "pause",
            "unpause",
            "resume",
            "cordon",
            "uncordon",
            "drain",
            "revoke",
            "whatif",
            "what-if",
            "advise",
            "advice",
            "report");

    /** The options that name a server to connect to, or a file with credentials. */
    private static final Set<String> LOCAL_OPTIONS = Set.of("--bootstrap-servers", "--kafka-config", "--etcd");

    private ServedCommands() {}

    /** Whether a gateway runs the command with this name or alias, and its subcommands. */
    public static boolean isServed(String firstWord) {
        return NAMES.contains(firstWord);
    }

    /** Whether an option of a served command works only on the user's machine. */
    public static boolean isLocalOption(String longestName) {
        return LOCAL_OPTIONS.contains(longestName);
    }
}
