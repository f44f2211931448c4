package org.candour.engine.decisions;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Body;
import org.candour.domain.body.Chair;
import org.candour.domain.body.Register;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.Sitting;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;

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

  public boolean isSet() {
    return chair.state() != Chair.State.NOT_SET;
  }

  /** Returns the person who is due to chair on a day, unless the rule fits several or none. */
  public Optional<PersonId> designated(Appointments appointments, LocalDate day) {
    List<PersonId> people =
        appointments.on(day).filter(this::givesChair).map(Appointment::person).distinct().toList();
    return chair.state() == Chair.State.SET && people.size() == 1
        ? Optional.of(people.get(0))
        : Optional.empty();
  }

  private boolean givesChair(Appointment appointment) {
    return (appointment.holding() instanceof HoldsPost held && chair.posts().contains(held.post()))
        || constitution.body().isChairedThrough(List.of(appointment))
        || (appointment.holding() instanceof HoldsSeat seat
            && seat.body().equals(constitution.body().id())
            && chair.agency().equals(Optional.of(appointment.agency())));
  }

  /** Returns the participants in this item who may chair it. */
  public List<PersonId> eligibleChairs(Sitting sitting) {
    return sitting.present().stream()
        .filter(attendee -> canChair(attendee, sitting))
        .map(Attendee::person)
        .distinct()
        .toList();
  }

  private boolean canChair(Attendee attendee, Sitting sitting) {
    return chair.allows(attendee, sitting.present())
        || chair.mayBeChosen(attendee, sitting.present());
  }

  /** Describes who chairs, adding that the members must choose if no eligible chair is present. */
  public String message(Sitting sitting) {
    return chair.leavesChoice(sitting.present()) && !sitting.present().isEmpty()
        ? chair.message()
            + " No eligible chair is present, so the members choose one of their number."
        : chair.message();
  }

  /**
   * Returns the note for the audit trail when the members chose a chair, identified by post or seat
   * and never by name. Empty if the designated chair presided.
   */
  public Optional<String> chosen(Sitting sitting) {
    return sitting.chairing().stream()
        .filter(attendee -> chair.mayBeChosen(attendee, sitting.present()))
        .findFirst()
        .map(attendee -> chosen(attendee, sitting));
  }

  private String chosen(Attendee attendee, Sitting sitting) {
    boolean aside = chair.standsAside(sitting.aside());
    // The record has the posts and agencies of those who withdrew, but not their seats.
    String absence =
        chair.seat().isPresent() && !sitting.aside().isEmpty()
            ? "The chair was absent or had an interest in this item. The "
            : "The chair was absent. The ";
    return (aside ? "The chair had an interest in this item. The " : absence)
        + constitution.body().name()
        + " chose "
        + describeAttendee(attendee)
        + (aside ? " to chair it." : " to chair this meeting.");
  }

  private static String describeAttendee(Attendee attendee) {
    return attendee.shownAs().startsWith("A ")
        ? Sentence.uncapitalise(attendee.shownAs())
        : "the " + attendee.shownAs();
  }

  /**
   * Returns the reason, if any, why the item cannot be decided under the current chair. A declared
   * interest disqualifies them.
   */
  public Optional<Reason> against(Sitting sitting) {
    if (!isSet()) {
      return Optional.empty();
    }
    List<Attendee> chairing = sitting.chairing();
    if (chairing.isEmpty()) {
      return Optional.of(noChair(sitting.chair().isPresent()));
    }
    if (chosen(sitting).isEmpty() && chairing.stream().anyMatch(chair::mayStay)) {
      return Optional.of(termExpired());
    }
    return chairing.stream().anyMatch(attendee -> canChair(attendee, sitting))
        ? Optional.empty()
        : chair
            .refusal(chairing.get(0))
            .map(message -> reason(message, "Record who is chairing now."));
  }

  private Reason noChair(boolean aside) {
    return aside
        ? reason(
            "The chair has declared an interest in this item and cannot chair it. "
                + chair.message(),
            "Record who is chairing this item instead.")
        : reason(
            "No chair is recorded for this meeting. " + chair.message(), "Record who is chairing.");
  }

  /** If a term only normally ends, its holder may stay on when a reason is given. */
  private Reason termExpired() {
    Reason reason =
        reason("The chair’s term has ended. " + chair.message(), "Record who is chairing now.");
    return constitution
        .chairRule()
        .filter(rule -> rule.level() == Enforcement.REFUSE)
        .map(rule -> reason.withRule(rule.at(Enforcement.REFUSE_UNLESS_REASON)))
        .orElse(reason);
  }

  private Reason reason(String message, String remedy) {
    return new Reason(
        Reason.Kind.RULE,
        constitution.body().name() + ": " + message,
        Optional.of(remedy),
        constitution.chairRule(),
        Optional.of("chair"));
  }
}
