/** Renders Velocity templates. */
@NullMarked
package org.candour.web.common.rendering;

import org.jspecify.annotations.NullMarked;
