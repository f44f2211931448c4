/** REST endpoints for the family and the merged chronology of a case. */
@NullMarked
package org.candour.api.cases.family;

import org.jspecify.annotations.NullMarked;
