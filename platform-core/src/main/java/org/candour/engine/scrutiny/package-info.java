/** Audit sampling, and the review figures used to compare many cases. */
@NullMarked
package org.candour.engine.scrutiny;

import org.jspecify.annotations.NullMarked;
