/**
 * The {@code policy} command-line tool, which checks, tests, compares, dry-runs and proposes a
 * policy held in files. May depend on the rest of this module.
 */
@NullMarked
package org.candour.config.cli;

import org.jspecify.annotations.NullMarked;
