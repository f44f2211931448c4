/** Commands, their options and their outcomes. */
@NullMarked
package org.candour.casework.command;

import org.jspecify.annotations.NullMarked;
