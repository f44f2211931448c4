/** Storage for referrals sent through the public form. */
@NullMarked
package org.candour.application.common.store.referral;

import org.jspecify.annotations.NullMarked;
