/**
 * Executable examples, in which a framework's authors state what they expect of it. Each has
 * given-when-then form: given these people, facts and entries, when a user acts or a date arrives,
 * then the action is accepted or refused under these rules, with these deadlines, test results,
 * options and verdicts. Depends on the engine and the framework parsers.
 */
@NullMarked
package org.candour.config.example;

import org.jspecify.annotations.NullMarked;
