/** Voting rules: who may vote, how votes are counted and whether a motion is carried. */
@NullMarked
package org.candour.quorum.vote;

import org.jspecify.annotations.NullMarked;
