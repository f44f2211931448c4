/** REST endpoints for matters and their registers. */
@NullMarked
package org.candour.api.cases.matters;

import org.jspecify.annotations.NullMarked;
