package org.candour.engine.sitting;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.body.Attendee;
import org.candour.body.Body;
import org.candour.body.Chair;
import org.candour.body.Register;
import org.candour.criteria.Facts;
import org.candour.framework.Constitution;
import org.candour.journal.Sitting;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;

/**
 * Who may chair one body for one case, with the underlying rule. If the framework does not set a
 * chair, nothing is checked.
 */
public record ChairRules(Constitution constitution, Chair chair) {

  /** Resolves the chair for a case with these facts, on this day. */
  public static ChairRules of(
      Constitution constitution, Sitting sitting, Facts facts, LocalDate day, Register register) {
    Body body = constitution.body();
    return new ChairRules(constitution, body.chair().chair(facts, day, register, sitting.aside()));
  }

  public boolean asked() {
    return chair.state() != Chair.State.NOT_SET;
  }

  /** Returns the participants in this item who may chair it. */
  public List<PersonId> may(Sitting sitting) {
    return sitting.present().stream()
        .filter(one -> mayChair(one, sitting))
        .map(Attendee::person)
        .distinct()
        .toList();
  }

  private boolean mayChair(Attendee one, Sitting sitting) {
    return chair.allows(one, sitting.present()) || chair.mayBeChosen(one, sitting.present());
  }

  /** Describes who chairs, adding that the members must choose if no eligible chair is present. */
  public String says(Sitting sitting) {
    return chair.leavesChoice(sitting.present()) && !sitting.present().isEmpty()
        ? chair.says() + " Nobody who may is taking part, so those with a seat choose one of them."
        : chair.says();
  }

  /**
   * Returns the note for the audit trail when the members chose a chair, identified by post or seat
   * and never by name. Empty if the designated chair presided.
   */
  public Optional<String> chosen(Sitting sitting) {
    return sitting.chairing().stream()
        .filter(one -> chair.mayBeChosen(one, sitting.present()))
        .findFirst()
        .map(one -> chosen(one, chair.standsAside(sitting.aside())));
  }

  private String chosen(Attendee one, boolean aside) {
    return (aside ? "The chair had an interest in this item. The " : "The chair was away. The ")
        + constitution.body().name()
        + " chose "
        + said(one)
        + (aside ? " to chair it." : " to chair this meeting.");
  }

  private static String said(Attendee one) {
    return one.shownAs().startsWith("A ") ? Sentence.within(one.shownAs()) : "the " + one.shownAs();
  }

  /**
   * Returns the reason, if any, why the item cannot be decided under the current chair. A declared
   * interest disqualifies them.
   */
  public Optional<Reason> against(Sitting sitting) {
    if (!asked()) {
      return Optional.empty();
    }
    List<Attendee> chairing = sitting.chairing();
    if (chairing.isEmpty()) {
      return Optional.of(nobody(sitting.chair().isPresent()));
    }
    if (chosen(sitting).isEmpty() && chairing.stream().anyMatch(chair::mayStay)) {
      return Optional.of(stays());
    }
    return chairing.stream().anyMatch(one -> mayChair(one, sitting))
        ? Optional.empty()
        : chair
            .refusal(chairing.get(0))
            .map(says -> reason(says, "Record who is in the chair now."));
  }

  private Reason nobody(boolean aside) {
    return aside
        ? reason(
            "Whoever is in the chair has an interest in this item, so they do not chair it. "
                + chair.says(),
            "Record who chairs this item in their place.")
        : reason(
            "Nobody is recorded as chairing this meeting. " + chair.says(),
            "Record who is in the chair.");
  }

  /** If a term only normally ends, its holder may stay on when a reason is given. */
  private Reason stays() {
    Reason reason =
        reason(
            "The turn of whoever is in the chair is over. " + chair.says(),
            "Record who is in the chair now.");
    return constitution
        .chairRule()
        .filter(rule -> rule.level() == Enforcement.REFUSE)
        .map(rule -> reason.restingOn(rule.at(Enforcement.REFUSE_UNLESS_REASON)))
        .orElse(reason);
  }

  private Reason reason(String says, String remedy) {
    return new Reason(
        Reason.Kind.RULE,
        constitution.body().name() + ": " + says,
        Optional.of(remedy),
        constitution.chairRule(),
        Optional.of("chair"));
  }
}
