/** Validation of a body's decision at a meeting: attendance, quorum, the chair and the vote. */
@NullMarked
package org.candour.engine.decisions;

import org.jspecify.annotations.NullMarked;
