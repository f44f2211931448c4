/**
 * Writes lists as Excel workbooks. Knows nothing about cases. Depends only on the JDK and the
 * workbook library.
 */
@NullMarked
package org.candour.document.write.xlsx;

import org.jspecify.annotations.NullMarked;
