/** The one list of what is late or waiting today. */
@NullMarked
package org.candour.application.reporting.late;

import org.jspecify.annotations.NullMarked;
