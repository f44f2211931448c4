/** Published frameworks, drafts, approval, dry runs and case migration. */
@NullMarked
package org.candour.api.policy;

import org.jspecify.annotations.NullMarked;
