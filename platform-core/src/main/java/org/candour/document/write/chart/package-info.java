/** Charts, written as SVG for pages and as pictures for PDF and Word, each with a table. */
@NullMarked
package org.candour.document.write.chart;

import org.jspecify.annotations.NullMarked;
