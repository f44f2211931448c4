/**
 * Reads the tables in spreadsheets, CSV files and word-processor documents, within fixed limits.
 * Formulas and macros are never run. Start at {@link org.candour.document.read.table.TableReader}.
 */
@NullMarked
package org.candour.document.read.table;

import org.jspecify.annotations.NullMarked;
