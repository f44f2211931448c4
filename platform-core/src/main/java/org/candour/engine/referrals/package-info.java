/** The referrals of a case, derived from the journal. */
@NullMarked
package org.candour.engine.referrals;

import org.jspecify.annotations.NullMarked;
