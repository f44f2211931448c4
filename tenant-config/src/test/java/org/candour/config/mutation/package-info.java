/**
 * Rule coverage and mutation testing for frameworks. A rule counts as enforced if loosening it
 * changes what happens in its tests, and the mutation score is the share of mutated frameworks that
 * the examples detect. Depends on the framework parsers and the examples.
 */
@NullMarked
package org.candour.config.mutation;

import org.jspecify.annotations.NullMarked;
