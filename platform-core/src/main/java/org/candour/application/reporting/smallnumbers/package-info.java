/** Withholds numbers that are small enough to identify a person. */
@NullMarked
package org.candour.application.reporting.smallnumbers;

import org.jspecify.annotations.NullMarked;
