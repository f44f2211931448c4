/** How a partnership changes its policy: drafts, approval and published versions. */
@NullMarked
package org.candour.application.policy;

import org.jspecify.annotations.NullMarked;
