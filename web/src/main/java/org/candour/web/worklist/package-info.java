/** The work list pages. May depend on shared web code and application services. */
@NullMarked
package org.candour.web.worklist;

import org.jspecify.annotations.NullMarked;
