/** Pages for asking agencies what they know, and for writing their returns. */
@NullMarked
package org.candour.web.cases.returns;

import org.jspecify.annotations.NullMarked;
