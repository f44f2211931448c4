/** The diagram of a review type's pathway, which the policy pages and the editor share. */
@NullMarked
package org.candour.web.policy.diagram;

import org.jspecify.annotations.NullMarked;
