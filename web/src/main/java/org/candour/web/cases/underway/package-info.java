/** The page that adds a review already under way. */
@NullMarked
package org.candour.web.cases.underway;

import org.jspecify.annotations.NullMarked;
