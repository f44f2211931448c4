/** Voting rules: who may vote, how votes are counted and whether a motion is carried. */
@NullMarked
package org.candour.domain.quorum.vote;

import org.jspecify.annotations.NullMarked;
