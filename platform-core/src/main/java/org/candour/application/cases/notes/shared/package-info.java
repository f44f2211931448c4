/** Notes that a case's full readers share. */
@NullMarked
package org.candour.application.cases.notes.shared;

import org.jspecify.annotations.NullMarked;
