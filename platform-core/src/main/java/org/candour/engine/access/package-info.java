/**
 * Access control in the engine: who has access to a case, and which parts of it each person may
 * see.
 */
@NullMarked
package org.candour.engine.access;

import org.jspecify.annotations.NullMarked;
