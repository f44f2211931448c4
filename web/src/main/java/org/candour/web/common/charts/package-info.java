/** Shows a chart on a page. */
@NullMarked
package org.candour.web.common.charts;

import org.jspecify.annotations.NullMarked;
