package org.candour.domain.body;

import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;

/**
 * Determines who chairs a body. {@link ChairNotSet} represents a framework that does not specify a
 * chair.
 */
public sealed interface ChairRule
    permits ChairPost,
        ChairMember,
        ChairOf,
        ChairOneOf,
        ChairByCase,
        ChairRotates,
        ChairWithVice,
        ChairAlone,
        ChairNotSet {
  /**
   * Returns who must chair for the case on the given day, with an explanation that uses names from
   * the register.
   */
  Chair chair(Facts facts, LocalDate day, Register register);

  /**
   * Returns the chair for an item from which the given posts and agencies stand aside. A rotation
   * may skip them.
   */
  default Chair chair(Facts facts, LocalDate day, Register register, Set<ChairTurn> aside) {
    return chair(facts, day, register);
  }

  /** Describes the rule for readers of the policy. */
  RuleDescription describe(Register register, Vocabulary vocabulary);

  /** Returns the first day after this one on which the chair passes to another post, if it does. */
  default Optional<LocalDate> nextChangeOfPost(LocalDate day) {
    return Optional.empty();
  }

  /** Returns the seat whose member always chairs, if there is one. */
  default Optional<Seat> member() {
    return Optional.empty();
  }
}
