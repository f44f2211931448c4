/** Adding a review already under way. */
@NullMarked
package org.candour.api.cases.underway;

import org.jspecify.annotations.NullMarked;
