@NullMarked
package io.qonnect.testbed.command.demo.sensors;

import org.jspecify.annotations.NullMarked;
