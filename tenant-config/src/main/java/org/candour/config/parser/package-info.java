/**
 * Parsers for the sections of a framework, one per class. Each validates what it reads and reports
 * errors with a suggested fix.
 */
@NullMarked
package org.candour.config.parser;

import org.jspecify.annotations.NullMarked;
