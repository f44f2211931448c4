/** Pages for the family, the genogram and the merged chronology of a case. */
@NullMarked
package org.candour.web.cases.family;

import org.jspecify.annotations.NullMarked;
