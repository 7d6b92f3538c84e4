package io.qonnect.client.install;

import io.qonnect.client.kubectl.KubeContext;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The arguments of {@code install} or {@code join}.
 *
 * @param name the cluster's name in the federation
 * @param values the chart's values that the options give
 * @param timeout how long pods may take to start
 */
public record InstallRequest(
        String name,
        KubeContext cluster,
        ChartValues values,
        Set<Renewal> renewals,
        Duration timeout,
        Consumer<String> progress) {
    /** A credential that is to be replaced although it still works. */
    public enum Renewal {
        certificate,
        passwords
    }

    boolean renewsPasswords() {
        return renewals.contains(Renewal.passwords);
    }
}
