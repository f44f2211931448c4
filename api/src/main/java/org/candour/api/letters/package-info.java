/** REST endpoints for letters generated from case data. */
@NullMarked
package org.candour.api.letters;

import org.jspecify.annotations.NullMarked;
