/**
 * Parses frameworks and provides the bundled ones. May depend on the platform core and on its own
 * subpackages.
 */
@NullMarked
package org.candour.config;

import org.jspecify.annotations.NullMarked;
