/**
 * Imports chronologies from spreadsheets (XLSX or CSV) and writes templates to fill in. May depend
 * on a framework's form definitions and on page text helpers, but not on cases.
 */
@NullMarked
package org.candour.web.sheet;

import org.jspecify.annotations.NullMarked;
