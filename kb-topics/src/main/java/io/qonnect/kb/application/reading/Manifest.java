package io.qonnect.kb.application.reading;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.reader.LocatedValue;

/**
 * One object of a component.
 *
 * @param kind its kind
 * @param kindName as it is written; with its group when that is not the API server's own
 * @param name its name
 * @param at as it was written
 * @param object in apply form
 */
record Manifest(Kind kind, String kindName, String name, LocatedValue at, ObjectNode object) {
    /** Two objects of one id are the same object. */
    String id() {
        return kindName + "/" + name;
    }

    /** How many replicas a workload is to have, once its component was read. */
    int replicas() {
        return object.path("spec").path("replicas").asInt(1);
    }
}
