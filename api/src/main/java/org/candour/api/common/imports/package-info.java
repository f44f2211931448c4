/** REST endpoints that import a spreadsheet or Word table. */
@NullMarked
package org.candour.api.common.imports;

import org.jspecify.annotations.NullMarked;
