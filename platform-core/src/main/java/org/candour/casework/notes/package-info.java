/** Users' private notes and self-set tasks on a case. */
@NullMarked
package org.candour.casework.notes;

import org.jspecify.annotations.NullMarked;
