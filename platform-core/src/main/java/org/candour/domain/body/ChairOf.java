package org.candour.domain.body;

import java.time.LocalDate;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;

/**
 * A chair rule under which a member from a given agency chairs. The agency decides which member.
 */
public record ChairOf(String agency) implements ChairRule {
  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    return Chair.of(
        ChairTurn.ofAgency(agency),
        "The chair is a member from " + register.agencyName(agency) + ".");
  }

  @Override
  public RuleDescription describe(Register register, Vocabulary vocabulary) {
    return RuleDescription.of("A member from " + register.agencyName(agency) + " chairs.");
  }
}
