/** Pages for a user's private notes and tasks on a case. */
@NullMarked
package org.candour.web.cases.notes;

import org.jspecify.annotations.NullMarked;
