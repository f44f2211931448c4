/** The values of a policy document, and the paths that address them. */
@NullMarked
package org.candour.config.tree;

import org.jspecify.annotations.NullMarked;
