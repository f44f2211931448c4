/** The open work and the records of each group. */
@NullMarked
package org.candour.application.work.business;

import org.jspecify.annotations.NullMarked;
