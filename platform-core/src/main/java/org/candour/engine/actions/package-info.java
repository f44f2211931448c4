/** The recommendations of reviews and the actions taken on them. */
@NullMarked
package org.candour.engine.actions;

import org.jspecify.annotations.NullMarked;
