package io.qonnect.client.analysis.doctor;

/** The harm that a finding means for the users of applications, worst first. */
public enum Harm {
    /** A component does not serve. */
    down,
    /** A component serves, but with too few pods, or fails at a part of its work. */
    degraded,
    /** Users notice nothing yet, but would after the next failure, or a change that was asked for has no effect. */
    atRisk,
    /** The finding concerns only whoever runs the federation. */
    operator
}
