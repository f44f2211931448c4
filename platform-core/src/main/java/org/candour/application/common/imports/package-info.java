/**
 * Imports the rows of a spreadsheet or Word table. An {@link
 * org.candour.application.common.imports.ImportTarget} supplies the columns and parses a row; the
 * rest is shared.
 */
@NullMarked
package org.candour.application.common.imports;

import org.jspecify.annotations.NullMarked;
