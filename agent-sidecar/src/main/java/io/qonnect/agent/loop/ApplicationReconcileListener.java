package io.qonnect.agent.loop;

import io.qonnect.kb.name.AppKey;

/** Listener that is notified, in the event loop's thread, when the agent has done work for an application. */
public interface ApplicationReconcileListener {
    /** Called after a command was executed or a component is gone, and before its namespace may be removed. */
    void onReconciled(AppKey application);
}
