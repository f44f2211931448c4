/**
 * The rules engine's entry point, which assesses cases and validates proposed entries. Pure
 * functions over values; may depend on all domain packages.
 */
@NullMarked
package org.candour.engine;

import org.jspecify.annotations.NullMarked;
