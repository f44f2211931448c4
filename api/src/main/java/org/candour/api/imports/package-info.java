/** REST endpoints that import a spreadsheet or Word table. */
@NullMarked
package org.candour.api.imports;

import org.jspecify.annotations.NullMarked;
