/** Simple vector drawings, written as SVG for pages and as PNG for documents. */
@NullMarked
package org.candour.document.write.drawing;

import org.jspecify.annotations.NullMarked;
