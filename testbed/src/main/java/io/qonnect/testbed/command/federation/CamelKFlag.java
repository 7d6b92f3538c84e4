package io.qonnect.testbed.command.federation;

import io.qonnect.client.RequestFailed;
import picocli.CommandLine.Option;

/** The option that adds Camel K to a federation. */
public final class CamelKFlag {
    @Option(
            names = "--camel-k",
            description =
                    "Also run Camel K's operator, KEDA and a registry; needs --clusters real. The first time, building "
                            + "them takes a quarter of an hour. The demo then shows examples/sensors.")
    boolean wanted;

    /**
     * Returns whether {@code --camel-k} was given. Throws a usage error if it was given without
     * {@code --clusters real}.
     */
    public boolean isSet(FederationFlags flags) {
        if (wanted && !flags.hasRealClusters()) {
            throw RequestFailed.usage(
                    "--camel-k needs --clusters real, because its operator and integrations are pods.");
        }
        return wanted;
    }
}
