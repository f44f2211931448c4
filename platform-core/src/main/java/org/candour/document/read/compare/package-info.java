/** Compares the words that a document shows with those of a PDF that was made from it. */
@NullMarked
package org.candour.document.read.compare;

import org.jspecify.annotations.NullMarked;
