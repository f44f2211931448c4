/** The genogram and the merged chronology of a case. */
@NullMarked
package org.candour.application.cases.family;

import org.jspecify.annotations.NullMarked;
