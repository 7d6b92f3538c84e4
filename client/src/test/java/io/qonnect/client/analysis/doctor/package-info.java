@NullMarked
package io.qonnect.client.analysis.doctor;

import org.jspecify.annotations.NullMarked;
