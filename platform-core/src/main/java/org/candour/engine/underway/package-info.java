/** Adding a review that began before the partnership used the service. */
@NullMarked
package org.candour.engine.underway;

import org.jspecify.annotations.NullMarked;
