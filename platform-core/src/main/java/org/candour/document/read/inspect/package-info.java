/**
 * Extracts all the text of a file, including what a reader does not see. Knows nothing about cases.
 */
@NullMarked
package org.candour.document.read.inspect;

import org.jspecify.annotations.NullMarked;
