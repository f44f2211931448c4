/** What may leave a case: the check on shared text, and the rule on small counts. */
@NullMarked
package org.candour.application.disclosure;

import org.jspecify.annotations.NullMarked;
