/**
 * Rules cases out of a search by their words, so that one case's size does not slow a search that
 * has nothing to do with it.
 */
@NullMarked
package org.candour.application.common.words;

import org.jspecify.annotations.NullMarked;
