@NullMarked
package io.qonnect.client.doctor;

import org.jspecify.annotations.NullMarked;
