/**
 * REST endpoints for meeting minutes. May depend on the platform core and on API packages that have
 * no endpoints of their own.
 */
@NullMarked
package org.candour.api.meetings.minutes;

import org.jspecify.annotations.NullMarked;
