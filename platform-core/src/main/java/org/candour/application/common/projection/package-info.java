/** Derives the rows that lists read from a case and its assessment. */
@NullMarked
package org.candour.application.common.projection;

import org.jspecify.annotations.NullMarked;
