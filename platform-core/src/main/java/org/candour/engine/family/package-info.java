/** The family and household of a case's subject, derived from the journal. */
@NullMarked
package org.candour.engine.family;

import org.jspecify.annotations.NullMarked;
