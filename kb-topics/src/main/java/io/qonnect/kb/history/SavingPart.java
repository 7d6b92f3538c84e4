package io.qonnect.kb.history;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/**
 * A part of the saving against the first cluster. {@link #gain}, {@link #waiting}, {@link #forced} and {@link #unclassified} add up to the saving. {@link #attributed} and {@link #ifNodesGo} divide the same saving in another way; the rest of it needs no node to go away.
 */
public enum SavingPart {
    /** The saving of moves for gain. */
    gain,

    /** The saving of forced moves against the cluster that the component had to leave, until its next move for gain. */
    forced,

    /** The saving of Jobs that waited, against the forecast for a start at once. */
    waiting,
    /** The saving of moves whose cause was not recorded. */
    unclassified,

    /** The share of the nodes' price and idle power, where the first cluster is not elastic and so keeps its nodes. */
    attributed,

    /** The share of the nodes' price and idle power, where the first cluster is elastic and so may remove nodes. */
    ifNodesGo,

    @JsonEnumDefaultValue
    UNKNOWN
}
