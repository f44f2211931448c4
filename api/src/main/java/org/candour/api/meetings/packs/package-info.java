/** REST endpoints for meeting and review packs. */
@NullMarked
package org.candour.api.meetings.packs;

import org.jspecify.annotations.NullMarked;
