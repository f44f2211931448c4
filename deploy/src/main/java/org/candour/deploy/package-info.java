/**
 * The executable JAR: launcher, application server and schema migration. May depend on settings,
 * database access and the server's launcher; the application itself is reached only through the
 * server.
 */
@NullMarked
package org.candour.deploy;

import org.jspecify.annotations.NullMarked;
