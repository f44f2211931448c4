/** Assembles each role's home page from the projections. */
@NullMarked
package org.candour.application.work.home;

import org.jspecify.annotations.NullMarked;
