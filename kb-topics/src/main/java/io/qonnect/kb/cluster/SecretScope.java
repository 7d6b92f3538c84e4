package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** Which components' Secrets a cluster may get. */
public enum SecretScope {
    /** The Secrets of every component that allows the cluster, even of one that allows any cluster. */
    All,
    /** Only the Secrets of components that name the cluster, its tier or a label that is declared for it. */
    @JsonEnumDefaultValue
    Named
}
