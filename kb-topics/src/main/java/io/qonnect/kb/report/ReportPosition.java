package io.qonnect.kb.report;

/**
 * The newest report of a cluster that the lead had read when it made a decision.
 *
 * @param incarnation of the agent that wrote the report
 * @param sequence of the report
 */
public record ReportPosition(String incarnation, long sequence) {}
