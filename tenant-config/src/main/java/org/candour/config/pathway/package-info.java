/**
 * Arranges a review type's steps for a diagram, summarises each step and works out sample dates.
 * Accepts review types from invalid drafts, including those with cycles or unknown steps.
 */
@NullMarked
package org.candour.config.pathway;

import org.jspecify.annotations.NullMarked;
