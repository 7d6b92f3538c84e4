package io.qonnect.cli.command.cluster;

import io.qonnect.kb.link.ConnectivityDriverType;
import java.util.Iterator;

/** The names of the connectivity drivers, for help and completion. */
final class ConnectivityDriverNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
        return ConnectivityDriverType.byId().keySet().iterator();
    }
}
