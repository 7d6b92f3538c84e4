package io.qonnect.gateway.model;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.ComponentStatus;
import java.util.List;

/** An application with its components, without anything of the namespaces that its reader may not view. */
public record VisibleApplication(AppStatus status, List<ComponentStatus> components) {}
