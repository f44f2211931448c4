/** REST endpoints for meeting and review packs. */
@NullMarked
package org.candour.api.packs;

import org.jspecify.annotations.NullMarked;
