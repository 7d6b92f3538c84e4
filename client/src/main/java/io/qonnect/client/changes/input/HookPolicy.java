package io.qonnect.client.changes.input;

/** The policy for the hooks of installations and upgrades. Its constants are spelt as users write them. */
public enum HookPolicy {
    /** Run the hooks in their stages. */
    Ordered,
    /** Leave all hooks out. */
    none,
    /** Apply the hooks together with all other objects. */
    all
}
