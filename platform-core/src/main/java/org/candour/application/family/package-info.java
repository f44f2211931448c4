/** The genogram and the merged chronology of a case. */
@NullMarked
package org.candour.application.family;

import org.jspecify.annotations.NullMarked;
