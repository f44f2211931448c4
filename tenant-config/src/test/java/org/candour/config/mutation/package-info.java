/**
 * Rule coverage and mutation testing for frameworks. A rule in the register counts as covered if
 * removing it makes an example fail, and the mutation score is the share of mutated frameworks that
 * the examples detect. Depends on the framework parsers and the examples.
 */
@NullMarked
package org.candour.config.mutation;

import org.jspecify.annotations.NullMarked;
