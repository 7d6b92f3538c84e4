package io.qonnect.client.keys.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** Reads and writes the Secrets of one namespace. All methods throw {@link RequestFailed}. */
public interface SecretClient {
    /** Returns a Secret; empty = it does not exist. */
    Optional<ObjectNode> get(String name);

    /** Creates a Secret; fails if it exists. */
    void create(ObjectNode secret);

    /** Replaces a Secret; fails if its resource version is outdated. */
    void replace(ObjectNode secret);
}
