/** The upload and preview pages that every import of a table shares. */
@NullMarked
package org.candour.web.imports;

import org.jspecify.annotations.NullMarked;
