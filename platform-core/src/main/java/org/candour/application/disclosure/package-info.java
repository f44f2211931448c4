/** Statistical disclosure control: which counts a reader may be shown. */
@NullMarked
package org.candour.application.disclosure;

import org.jspecify.annotations.NullMarked;
