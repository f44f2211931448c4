/**
 * Provisions partnerships: their database rows, framework, calendar and first appointments, and
 * recovers access to them. May depend on framework configuration and the platform core.
 */
@NullMarked
package org.candour.deploy.admin;

import org.jspecify.annotations.NullMarked;
