/**
 * Journal entries, their events and verdicts, and the hash chain. May depend on the form and quorum
 * domain packages and their dependencies.
 */
@NullMarked
package org.candour.domain.journal;

import org.jspecify.annotations.NullMarked;
