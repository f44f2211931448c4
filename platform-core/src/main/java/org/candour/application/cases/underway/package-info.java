/** Adding a review already under way. */
@NullMarked
package org.candour.application.cases.underway;

import org.jspecify.annotations.NullMarked;
