/** CDI annotations shared by all modules. */
@NullMarked
package org.candour.application.cdi;

import org.jspecify.annotations.NullMarked;
