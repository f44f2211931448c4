/**
 * Semantic checks on a framework that has parsed successfully, one per class. May depend on the
 * platform core and the validation error types.
 */
@NullMarked
package org.candour.config.lint;

import org.jspecify.annotations.NullMarked;
