/**
 * Provisions partnerships: their database rows, framework, calendar and first appointments. May
 * depend on framework configuration and the platform core.
 */
@NullMarked
package org.candour.deploy.admin;

import org.jspecify.annotations.NullMarked;
