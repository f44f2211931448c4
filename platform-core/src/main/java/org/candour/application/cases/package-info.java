/** Referrals, commands on a case and case views. */
@NullMarked
package org.candour.application.cases;

import org.jspecify.annotations.NullMarked;
