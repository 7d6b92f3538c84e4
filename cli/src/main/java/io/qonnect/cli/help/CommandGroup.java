package io.qonnect.cli.help;

import java.util.List;

/** A group of commands in the overview of {@code --help} and in the reference. Every command is in exactly one. */
public enum CommandGroup {
    Try("demo", "up", "down", "scan", "backtest"),
    Applications(
            "init",
            "publish",
            "diff",
            "set",
            "rollout",
            "history",
            "rollback",
            "move",
            "pause",
            "unpause",
            "resume",
            "seal",
            "delete"),
    Inspect("get", "describe", "explain", "events", "logs", "top", "doctor", "console", "report", "advise", "whatif"),
    Clusters("install", "join", "cordon", "uncordon", "drain", "remove", "revoke", "rbac", "publish-reading"),
    Administer(
            "login",
            "logout",
            "context",
            "keys",
            "acls",
            "backup",
            "restore",
            "adopt-etcd",
            "completion",
            "version",
            "help"),
    Develop("bench", "simulate", "soak");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> commands;

    CommandGroup(String... commands) {
        this.commands = List.of(commands);
    }

    /** Returns the names of the group's commands, in the order of the help. */
    public List<String> commands() {
        return commands;
    }
}
