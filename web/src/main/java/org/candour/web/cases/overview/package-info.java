/** The case's overview page, which draws on the returns, family and report pages. */
@NullMarked
package org.candour.web.cases.overview;

import org.jspecify.annotations.NullMarked;
