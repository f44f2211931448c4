/** Referrals, commands on a case and case views. */
@NullMarked
package org.candour.casework.cases;

import org.jspecify.annotations.NullMarked;
