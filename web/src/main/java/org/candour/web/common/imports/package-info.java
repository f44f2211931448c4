/** The upload and preview pages that every import of a table shares. */
@NullMarked
package org.candour.web.common.imports;

import org.jspecify.annotations.NullMarked;
