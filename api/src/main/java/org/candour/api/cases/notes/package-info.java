/** REST endpoints for a user's private notes and tasks on cases. */
@NullMarked
package org.candour.api.cases.notes;

import org.jspecify.annotations.NullMarked;
