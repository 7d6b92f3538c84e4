/** Tests of saved logins and of the client of a gateway. */
@NullMarked
package io.qonnect.cli.remote;

import org.jspecify.annotations.NullMarked;
