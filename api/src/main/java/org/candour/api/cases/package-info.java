/**
 * REST endpoints for cases: referral, assessment, entries, journal and work list. May depend on the
 * platform core and on API packages that have no endpoints of their own.
 */
@NullMarked
package org.candour.api.cases;

import org.jspecify.annotations.NullMarked;
