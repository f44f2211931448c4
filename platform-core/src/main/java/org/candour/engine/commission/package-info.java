/** Reads the candidates, appointments, costs and written requests of a review. */
@NullMarked
package org.candour.engine.commission;

import org.jspecify.annotations.NullMarked;
