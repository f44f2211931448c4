/** Links between related cases. */
@NullMarked
package org.candour.api.cases.links;

import org.jspecify.annotations.NullMarked;
