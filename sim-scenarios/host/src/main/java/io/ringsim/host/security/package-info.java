/** Reads the credentials of a host from files: its TLS keys, which can be renewed, and its users. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.security;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
