package io.qonnect.agent;

import io.qonnect.agent.kafka.CommandOpener;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.stores.AgentKeyStore;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.connections.LogThrottle;
import io.qonnect.kb.seal.SealException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the agent its key, and tries again until that succeeds. An agent without a key still runs everything that has no sealed Secrets. */
final class AgentKeyLoader implements Runnable {
    static final long RETRY_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(AgentKeyLoader.class);

    private final AgentKeyStore store;
    private final CommandOpener opener;
    private final LogThrottle throttle = new LogThrottle();

    AgentKeyLoader(AgentKeyStore store, CommandOpener opener) {
        this.store = store;
        this.opener = opener;
    }

    @Override
    public synchronized void run() {
        if (opener.publicKey() != null) {
            return;
        }
        try {
            opener.setKey(store.loadOrCreate());
        } catch (SealException malformed) {
            warn(malformed.getMessage() + "; delete it, and the agent makes a new key");
        } catch (ApiFailure failure) {
            warn("cannot be read or created: " + failure.getMessage());
        }
    }

    private void warn(String why) {
        if (throttle.isDue(why, System.nanoTime())) {
            LOG.warn(
                    "this cluster gets no sealed Secrets yet, because the Secret {}/{} {}",
                    KubeHttpClient.AGENT_NAMESPACE,
                    AgentKeyStore.NAME,
                    why);
        }
    }
}
