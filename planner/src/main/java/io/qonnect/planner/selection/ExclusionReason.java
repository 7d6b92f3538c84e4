package io.qonnect.planner.selection;

import io.qonnect.qos.filter.RejectionCode;

/**
 * Why a component may not start in a cluster, or may not stay there.
 *
 * @param code reason code, as in the rejections of a score sheet
 * @param text one sentence
 */
public record ExclusionReason(String code, String text) {
    public ExclusionReason(RejectionCode code, String text) {
        this(code.text(), text);
    }
}
