/** CDI annotations shared by all modules. */
@NullMarked
package org.candour.application.common.cdi;

import org.jspecify.annotations.NullMarked;
