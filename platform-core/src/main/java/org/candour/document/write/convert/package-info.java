/** Converts Office and OpenDocument files to PDF with LibreOffice, where it is installed. */
@NullMarked
package org.candour.document.write.convert;

import org.jspecify.annotations.NullMarked;
