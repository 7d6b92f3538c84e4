package io.qonnect.client.changes;

/**
 * What a user must be allowed to do for an operation.
 *
 * @param namespace empty unless the kind is View or Change
 */
public record Right(Kind kind, String namespace) {
    public static final Right OPERATE = new Right(Kind.Operate, "");
    public static final Right CHANGE_ALL = new Right(Kind.ChangeAll, "");
    public static final Right ADMINISTER = new Right(Kind.Administer, "");

    public enum Kind {
        View,
        Change,
        ChangeAll,
        Operate,
        Administer
    }

    public static Right view(String namespace) {
        return new Right(Kind.View, namespace);
    }

    public static Right change(String namespace) {
        return new Right(Kind.Change, namespace);
    }

    /** Returns the words that follow "You may not", given those for the namespace. */
    public String action(String theNamespace) {
        return switch (kind) {
            case View -> "view " + theNamespace;
            case Change -> "change applications in " + theNamespace;
            case ChangeAll -> "change applications in all namespaces";
            case Operate -> "operate clusters";
            case Administer -> "both operate clusters and change applications in all namespaces";
        };
    }
}
