/** Summarises a review's progress: its stage, outcome, statutory clock and next task. */
@NullMarked
package org.candour.engine.progress;

import org.jspecify.annotations.NullMarked;
