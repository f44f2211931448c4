package org.candour.body;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.criteria.Facts;
import org.candour.criteria.Vocabulary;
import org.candour.rule.Saying;

/** A chair rule that forbids the attendees from choosing a substitute chair. */
public record ChairAlone(ChairRule chair) implements ChairRule {
  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    return chair(facts, day, register, Set.of());
  }

  @Override
  public Chair chair(Facts facts, LocalDate day, Register register, Set<ChairTurn> aside) {
    return chair.chair(facts, day, register, aside).alone();
  }

  @Override
  public Optional<String> post(Facts facts) {
    return chair.post(facts);
  }

  @Override
  public Saying saying(Register register, Vocabulary words) {
    Saying its = chair.saying(register, words);
    List<Saying> said = new ArrayList<>(its.parts());
    said.add(Saying.of("While nobody is there who may chair, nobody else does."));
    return new Saying(its.says(), said);
  }
}
