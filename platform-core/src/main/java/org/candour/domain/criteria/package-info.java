/**
 * Typed facts, and criteria trees evaluated in three-valued logic. Depends only on the domain's
 * time and rule types and its storage annotation.
 */
@NullMarked
package org.candour.domain.criteria;

import org.jspecify.annotations.NullMarked;
