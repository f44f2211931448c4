/** The part of the task query that depends on no reader, so that every area can use it. */
@NullMarked
package org.candour.application.common.tasks;

import org.jspecify.annotations.NullMarked;
