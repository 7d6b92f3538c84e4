package io.qonnect.client.changes.input;

/** What to do with the hooks of installations and upgrades. The constants are written as users write them. */
public enum HookPolicy {
    /** Run the hooks in their stages. */
    Ordered,
    /** Leave all hooks out. */
    none,
    /** Apply the hooks together with all other objects. */
    all
}
