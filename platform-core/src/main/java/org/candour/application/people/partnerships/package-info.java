/** A user's partnerships, and their roles in each. */
@NullMarked
package org.candour.application.people.partnerships;

import org.jspecify.annotations.NullMarked;
