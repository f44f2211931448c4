/** The people involved in a case: access requests, exclusions and agency representatives. */
@NullMarked
package org.candour.engine.participants;

import org.jspecify.annotations.NullMarked;
