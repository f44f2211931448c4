/**
 * REST endpoints for a partnership's people and their appointments. May depend on the platform core
 * and on API packages that have no endpoints of their own.
 */
@NullMarked
package org.candour.api.people;

import org.jspecify.annotations.NullMarked;
