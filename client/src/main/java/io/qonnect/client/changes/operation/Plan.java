package io.qonnect.client.changes.operation;

import io.qonnect.client.reason.Warning;
import java.util.List;

/** A change that has passed the guards of its operation, with what the user should know about it. */
public record Plan<T>(T change, List<Warning> warnings) {}
