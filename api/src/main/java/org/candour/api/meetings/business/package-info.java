/** REST endpoints for the ordinary business of meetings. */
@NullMarked
package org.candour.api.meetings.business;

import org.jspecify.annotations.NullMarked;
