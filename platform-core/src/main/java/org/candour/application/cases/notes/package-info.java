/** Shared case notes, and users' private notes and self-set tasks. */
@NullMarked
package org.candour.application.cases.notes;

import org.jspecify.annotations.NullMarked;
