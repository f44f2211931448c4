/** Commands, their options and their outcomes. */
@NullMarked
package org.candour.application.common.command;

import org.jspecify.annotations.NullMarked;
