/**
 * REST endpoints for bodies and their meetings. May depend on the platform core and on API packages
 * that have no endpoints of their own.
 */
@NullMarked
package org.candour.api.meetings;

import org.jspecify.annotations.NullMarked;
