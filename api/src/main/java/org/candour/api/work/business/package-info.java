/** REST endpoints for the open work and the records of each group. */
@NullMarked
package org.candour.api.work.business;

import org.jspecify.annotations.NullMarked;
