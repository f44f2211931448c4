/**
 * The progress of a case: the status of its reviews and steps, its deadlines and their owners, and
 * the available actions.
 */
@NullMarked
package org.candour.engine.assessment;

import org.jspecify.annotations.NullMarked;
