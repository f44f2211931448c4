/** Root package. It declares no types and has no dependencies. */
@NullMarked
package org.candour;

import org.jspecify.annotations.NullMarked;
