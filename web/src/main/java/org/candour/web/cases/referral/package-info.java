/**
 * Pages for referring a case. Depends on the shared web and form helpers, the case pages and the
 * application layer.
 */
@NullMarked
package org.candour.web.cases.referral;

import org.jspecify.annotations.NullMarked;
