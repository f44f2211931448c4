/**
 * The sentences and tables that a case's report and pack share. Every word is typed, policy data or
 * a fixed pattern, and only a declared meaning makes a sentence.
 */
@NullMarked
package org.candour.application.cases.papers;

import org.jspecify.annotations.NullMarked;
