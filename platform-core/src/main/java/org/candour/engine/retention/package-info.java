/**
 * How long a case or a meeting is kept, holds, and who may erase it when. Imports progress and
 * ruling.
 */
@NullMarked
package org.candour.engine.retention;

import org.jspecify.annotations.NullMarked;
