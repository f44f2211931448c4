/** REST endpoints for the reviews that a partnership imported from its own records. */
@NullMarked
package org.candour.api.reporting.history;

import org.jspecify.annotations.NullMarked;
