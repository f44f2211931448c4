/** The page that links related cases. */
@NullMarked
package org.candour.web.cases.links;

import org.jspecify.annotations.NullMarked;
