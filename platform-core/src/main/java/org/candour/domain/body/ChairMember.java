package org.candour.domain.body;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/** A chair rule under which the member in one of the body's own seats chairs. */
public record ChairMember(Seat seat) implements ChairRule {
  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    return Chair.of(seat, "The chair is " + name() + ".");
  }

  @Override
  public RuleDescription describe(Register register, Vocabulary vocabulary) {
    return RuleDescription.of(Sentence.capitalise(name()) + " chairs.");
  }

  @Override
  public Optional<Seat> member() {
    return Optional.of(seat);
  }

  private String name() {
    return (seat.places() > 1 ? "a" : "the") + " member appointed as “" + seat.name() + "”";
  }
}
