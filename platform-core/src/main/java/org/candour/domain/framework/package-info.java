/**
 * A partnership's policy as an immutable, versioned framework, and the history of its versions. May
 * depend on the domain packages that define a framework's sections.
 */
@NullMarked
package org.candour.domain.framework;

import org.jspecify.annotations.NullMarked;
