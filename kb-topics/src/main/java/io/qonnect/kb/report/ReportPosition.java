package io.qonnect.kb.report;

/**
 * The newest report of a cluster that the lead had read when it made a decision.
 *
 * @param incarnation id of the agent process that wrote the report
 * @param sequence sequence number of the report
 */
public record ReportPosition(String incarnation, long sequence) {}
