/** Commands, their options and their outcomes. */
@NullMarked
package org.candour.application.command;

import org.jspecify.annotations.NullMarked;
