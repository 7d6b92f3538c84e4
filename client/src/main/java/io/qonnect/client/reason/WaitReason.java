package io.qonnect.client.reason;

/**
 * Why a component waits, and what ends the wait. {@link WaitAdvisor} makes one for every reason.
 *
 * @param summary a clause whose subject is the component
 * @param remedy what to do, in sentences
 */
public record WaitReason(String summary, String remedy, RunbookEntry runbook) {}
