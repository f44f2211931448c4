/** Assesses cases and validates their entries, with one validator for each kind of event. */
@NullMarked
package org.candour.engine.cases;

import org.jspecify.annotations.NullMarked;
