/**
 * Demo mode: demo users and cases, loaded from data files and written through the normal command
 * path. May depend on the REST API's request parsers and token issuer, framework configuration, the
 * platform core and partnership provisioning.
 */
@NullMarked
package org.candour.deploy.demo;

import org.jspecify.annotations.NullMarked;
