/**
 * Imports the rows of a spreadsheet or Word table. An {@link
 * org.candour.application.imports.ImportTarget} supplies the columns and parses a row; the rest is
 * shared.
 */
@NullMarked
package org.candour.application.imports;

import org.jspecify.annotations.NullMarked;
