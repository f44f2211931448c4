package org.candour.domain.body;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/** A chair rule with a vice-chair, who chairs when no eligible chair is present. */
public record ChairWithVice(ChairRule chair, ChairRule vice) implements ChairRule {
  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    return chair(facts, day, register, Set.of());
  }

  @Override
  public Chair chair(Facts facts, LocalDate day, Register register, Set<ChairTurn> aside) {
    Chair first = chair.chair(facts, day, register, aside);
    Chair second = vice.chair(facts, day, register, aside);
    return first.withVice(second);
  }

  @Override
  public Optional<LocalDate> nextChangeOfPost(LocalDate day) {
    return Stream.of(chair, vice)
        .flatMap(rule -> rule.nextChangeOfPost(day).stream())
        .min(Comparator.naturalOrder());
  }

  @Override
  public RuleDescription describe(Register register, Vocabulary vocabulary) {
    RuleDescription first = chair.describe(register, vocabulary);
    RuleDescription second = vice.describe(register, vocabulary);
    List<RuleDescription> ruleDescriptions = new ArrayList<>(first.parts());
    ruleDescriptions.add(
        new RuleDescription(
            "If the chair is absent, the vice-chair takes over. "
                + Sentence.capitalise(second.message()),
            second.parts()));
    return new RuleDescription(first.message(), ruleDescriptions);
  }

  @Override
  public Optional<Seat> member() {
    return chair.member();
  }
}
