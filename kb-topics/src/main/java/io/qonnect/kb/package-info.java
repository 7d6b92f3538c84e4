/**
 * The knowledge base, which is the state kept in Kafka: types and readers for the records of every topic. This module
 * has no behaviour of its own.
 */
@NullMarked
package io.qonnect.kb;

import org.jspecify.annotations.NullMarked;
