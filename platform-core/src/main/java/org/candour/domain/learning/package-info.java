/** The themes and survey questions of a policy. */
@NullMarked
package org.candour.domain.learning;

import org.jspecify.annotations.NullMarked;
