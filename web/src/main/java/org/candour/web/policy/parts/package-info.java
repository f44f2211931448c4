/** Pages for editing the policy sentence by sentence: its chapters, and a form for each section. */
@NullMarked
package org.candour.web.policy.parts;

import org.jspecify.annotations.NullMarked;
