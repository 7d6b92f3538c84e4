package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.data.DataPermit;
import java.util.List;

/** Reverses {@link DataReader} when an application is written as a document. */
final class DataFieldWriter {
    private DataFieldWriter() {}

    /** Adds the field {@code data} to a component's node, if the component has one. */
    static void write(ObjectNode at, ComponentSpec component) {
        DataSpec data = component.data();
        if (data != null) {
            at.putObject("data")
                    .put("store", data.store())
                    .put("maxPause", data.maxPauseSeconds() + "s")
                    .put("keepOld", data.keepOldSeconds() + "s")
                    .put("moveFor", data.moveFor().name());
        }
    }

    /** Returns the manifests of a component without the permit's variable that the reader has added. */
    static List<JsonNode> manifestsAsWritten(ComponentSpec component) {
        return component.data() == null
                ? component.manifests()
                : component.manifests().stream().map(DataPermit::removeFrom).toList();
    }
}
