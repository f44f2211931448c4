/** Matters: work that is about no person, and the registers that list it. */
@NullMarked
package org.candour.application.cases.matters;

import org.jspecify.annotations.NullMarked;
