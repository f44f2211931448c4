/** Finds words and addresses in text, however they were typed. */
@NullMarked
package org.candour.engine.matching;

import org.jspecify.annotations.NullMarked;
