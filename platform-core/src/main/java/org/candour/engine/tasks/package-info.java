/** Derives who has to do what next in a case. Pages, the API and emails all read these tasks. */
@NullMarked
package org.candour.engine.tasks;

import org.jspecify.annotations.NullMarked;
