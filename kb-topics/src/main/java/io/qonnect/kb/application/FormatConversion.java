package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * Describes how an application was converted from another document format.
 *
 * @param from apiVersion of the other format
 * @param notes changes, one sentence each
 * @param skipped the objects that were left out because a mark tells a tool to leave them alone, as {@link ObjectIds} names them. If such an object runs already, it is not deleted
 */
public record FormatConversion(
        String from,
        List<String> notes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> skipped) {

    public FormatConversion {
        notes = List.copyOf(notes);
        skipped = skipped == null ? List.of() : List.copyOf(skipped);
    }
}
