package io.qonnect.admission.allow;

/** How a top-level field of a pod's or a Service's spec is treated in a tenant. */
public enum FieldClass {
    /** Every value affects only the object's own namespace. */
    Harmless,
    /** Some values need an entry in one of the tenant's lists. */
    ByList,
    /** No tenant may set the field. */
    Refused
}
