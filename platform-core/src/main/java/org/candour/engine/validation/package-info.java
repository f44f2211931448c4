/**
 * The engine's validation inputs and outputs: a proposal, the caller's authority, and a ruling with
 * its reasons.
 */
@NullMarked
package org.candour.engine.validation;

import org.jspecify.annotations.NullMarked;
