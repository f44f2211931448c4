/** Frequency rules for recurring meetings and duties, and the occurrences they require. */
@NullMarked
package org.candour.domain.body.frequency;

import org.jspecify.annotations.NullMarked;
