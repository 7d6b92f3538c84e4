/** Reading the topics into the model, and writing the users' changes. */
@NullMarked
package io.qonnect.gateway.kafka;

import org.jspecify.annotations.NullMarked;
