/** REST endpoints for letters generated from case data. */
@NullMarked
package org.candour.api.cases.letters;

import org.jspecify.annotations.NullMarked;
