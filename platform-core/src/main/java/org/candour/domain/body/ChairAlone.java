package org.candour.domain.body;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;

/** A chair rule that forbids the attendees from choosing a substitute chair. */
public record ChairAlone(ChairRule chair) implements ChairRule {
  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    return chair(facts, day, register, Set.of());
  }

  @Override
  public Chair chair(Facts facts, LocalDate day, Register register, Set<ChairTurn> aside) {
    return chair.chair(facts, day, register, aside).withoutSubstitute();
  }

  @Override
  public Optional<LocalDate> nextChangeOfPost(LocalDate day) {
    return chair.nextChangeOfPost(day);
  }

  @Override
  public RuleDescription describe(Register register, Vocabulary vocabulary) {
    RuleDescription ruleDescription = chair.describe(register, vocabulary);
    List<RuleDescription> ruleDescriptions = new ArrayList<>(ruleDescription.parts());
    ruleDescriptions.add(RuleDescription.of("No one else can chair if the chair is absent."));
    return new RuleDescription(ruleDescription.message(), ruleDescriptions);
  }

  @Override
  public Optional<Seat> member() {
    return chair.member();
  }
}
