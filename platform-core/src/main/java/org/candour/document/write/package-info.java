/** Writes PDF, Word and Excel files, and the drawings in them. */
@NullMarked
package org.candour.document.write;

import org.jspecify.annotations.NullMarked;
