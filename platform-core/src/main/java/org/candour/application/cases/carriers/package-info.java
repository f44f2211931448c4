/** Copies protections to the related cases that they reach, and records where each came from. */
@NullMarked
package org.candour.application.cases.carriers;

import org.jspecify.annotations.NullMarked;
