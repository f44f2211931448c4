/**
 * Validation errors in a framework, with their locations, messages and suggested fixes. Depends
 * only on the JDK and the core's rule types.
 */
@NullMarked
package org.candour.config.error;

import org.jspecify.annotations.NullMarked;
