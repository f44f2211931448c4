/** The disclosure check, for text that reaches people beyond a case's readers. */
@NullMarked
package org.candour.application.common.disclosure;

import org.jspecify.annotations.NullMarked;
