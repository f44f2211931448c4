/** Pages for a policy draft as a whole, its submission and approval, and the resulting versions. */
@NullMarked
package org.candour.web.policy.drafts;

import org.jspecify.annotations.NullMarked;
