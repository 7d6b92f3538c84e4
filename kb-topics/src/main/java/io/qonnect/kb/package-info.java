/**
 * The contract of the knowledge base: the topics, their records and schemas, and what every reader must derive from a
 * record in the same way. Nothing here opens a connection.
 */
@NullMarked
package io.qonnect.kb;

import org.jspecify.annotations.NullMarked;
