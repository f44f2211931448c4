/** Users' private notes and self-set tasks on a case. */
@NullMarked
package org.candour.application.notes;

import org.jspecify.annotations.NullMarked;
