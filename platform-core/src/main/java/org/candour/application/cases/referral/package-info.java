/** Referrals from people without an account: the public form, and the business unit's inbox. */
@NullMarked
package org.candour.application.cases.referral;

import org.jspecify.annotations.NullMarked;
