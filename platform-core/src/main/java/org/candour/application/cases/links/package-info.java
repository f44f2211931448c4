/** Links between related cases. */
@NullMarked
package org.candour.application.cases.links;

import org.jspecify.annotations.NullMarked;
