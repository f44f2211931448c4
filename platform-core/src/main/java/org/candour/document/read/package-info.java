/** Reads the files that people upload. */
@NullMarked
package org.candour.document.read;

import org.jspecify.annotations.NullMarked;
