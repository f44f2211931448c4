/** The people involved in a case: access requests, exclusions and agency representatives. */
@NullMarked
package org.candour.engine.involved;

import org.jspecify.annotations.NullMarked;
