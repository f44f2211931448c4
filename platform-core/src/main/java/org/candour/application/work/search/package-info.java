/** Searching what a user may read: the parts shared by case search and subject access. */
@NullMarked
package org.candour.application.work.search;

import org.jspecify.annotations.NullMarked;
