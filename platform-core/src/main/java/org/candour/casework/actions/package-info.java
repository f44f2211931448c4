/** Actions that follow reviews, both individually and listed across all cases. */
@NullMarked
package org.candour.casework.actions;

import org.jspecify.annotations.NullMarked;
