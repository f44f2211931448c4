/** Notes that a case's full readers share. */
@NullMarked
package org.candour.application.sharednotes;

import org.jspecify.annotations.NullMarked;
