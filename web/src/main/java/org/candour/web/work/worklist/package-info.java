/** The work list pages. May depend on shared web code and application services. */
@NullMarked
package org.candour.web.work.worklist;

import org.jspecify.annotations.NullMarked;
