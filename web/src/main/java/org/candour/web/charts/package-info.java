/** Shows a chart on a page. */
@NullMarked
package org.candour.web.charts;

import org.jspecify.annotations.NullMarked;
