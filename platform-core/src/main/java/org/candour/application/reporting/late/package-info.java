/** The one list of what is late, delayed, postponed or dropped today. */
@NullMarked
package org.candour.application.reporting.late;

import org.jspecify.annotations.NullMarked;
