/** REST endpoints for referrals without an account, and for the business unit's inbox. */
@NullMarked
package org.candour.api.cases.referral;

import org.jspecify.annotations.NullMarked;
