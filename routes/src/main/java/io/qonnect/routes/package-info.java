/**
 * The lead process, whose elected replica decides where components run. Its subpackages connect the decision logic to
 * Kafka, etcd and Camel.
 */
@NullMarked
package io.qonnect.routes;

import org.jspecify.annotations.NullMarked;
