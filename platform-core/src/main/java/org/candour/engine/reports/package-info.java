/** The status of a review's report, and who may edit it and sign it off. */
@NullMarked
package org.candour.engine.reports;

import org.jspecify.annotations.NullMarked;
