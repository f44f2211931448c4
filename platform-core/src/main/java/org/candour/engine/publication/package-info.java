/** Reads the state of a review's releases from the journal, and what the policy lets them hold. */
@NullMarked
package org.candour.engine.publication;

import org.jspecify.annotations.NullMarked;
