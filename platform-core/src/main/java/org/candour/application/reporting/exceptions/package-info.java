/** What went wrong in reviews, as pages and papers list, count and word it. */
@NullMarked
package org.candour.application.reporting.exceptions;

import org.jspecify.annotations.NullMarked;
