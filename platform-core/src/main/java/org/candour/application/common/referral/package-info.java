/**
 * Referrals that no case has yet: reading one as a case, who can open it, and how long it is kept.
 */
@NullMarked
package org.candour.application.common.referral;

import org.jspecify.annotations.NullMarked;
