package org.candour.web.people;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.Covering;
import org.candour.casework.command.Command;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.engine.people.Reach;
import org.candour.journal.Happening.HowToReach;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.web.form.Dated;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question.Parts;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;
import org.candour.wording.NameOrder;

/** The form for a person's telephone number and who covers for them. */
record ReachForm(PersonId person, PeopleView view, Caller caller, Submitted said) {
  private static final String TELEPHONE = "telephone";
  private static final String BY = "by";
  private static final String FROM = "from";
  private static final String UNTIL = "until";

  /** Whether the form has been submitted. Until then it shows the stored values. */
  private boolean sent() {
    return said.fields().containsKey(TELEPHONE);
  }

  private Reach before() {
    return view.roster().reach(person);
  }

  /** Returns the stored cover arrangement, unless it has ended. */
  private Optional<Covering> covered() {
    return before().cover().filter(its -> !its.until().isBefore(Civil.dayOf(view.now())));
  }

  ReachPage page(List<FieldError> wrong) {
    String by = sent() ? said.text(BY) : covered().map(its -> its.by().value()).orElse("");
    return new ReachPage(
        new Spans(view).name(person),
        person.equals(caller.who().person()),
        person.value(),
        PeopleAddress.people(caller) + "/reach",
        PeopleAddress.person(caller, person),
        sent() ? said.text(TELEPHONE) : before().telephone().orElse(""),
        others(by),
        days(FROM, covered().map(Covering::from)),
        days(UNTIL, covered().map(Covering::until)),
        ErrorSummary.of(wrong));
  }

  private Parts days(String name, Optional<LocalDate> before) {
    return sent() || before.isEmpty()
        ? Parts.of(name, said)
        : new Parts(
            Integer.toString(before.get().getDayOfMonth()),
            Integer.toString(before.get().getMonthValue()),
            Integer.toString(before.get().getYear()),
            "");
  }

  /** Returns the other people who hold an appointment today. */
  private List<Pick> others(String picked) {
    return view.roster()
        .appointments()
        .at(view.now())
        .on(Civil.dayOf(view.now()))
        .map(Appointment::person)
        .distinct()
        .filter(other -> !other.equals(person))
        .map(
            other ->
                new Pick(other.value(), new Spans(view).name(other), other.value().equals(picked)))
        .sorted(Comparator.comparing(Pick::label, NameOrder.UK))
        .toList();
  }

  private Optional<LocalDate> day(String name) {
    return Dated.read(name, said).when().map(when -> when.day());
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>();
    if (!said.text(BY).isEmpty()) {
      dated(FROM, "The first day ", "Enter from when they cover", wrong);
      dated(UNTIL, "The last day ", "Enter until when they cover", wrong);
    }
    return wrong;
  }

  private void dated(String name, String called, String missing, List<FieldError> wrong) {
    Dated day = Dated.read(name, said);
    day.wrong().ifPresent(w -> wrong.add(FieldError.input(name, called + w)));
    if (day.when().isEmpty() && day.wrong().isEmpty()) {
      wrong.add(FieldError.input(name, missing));
    }
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  static FieldError wrong(Reason reason) {
    return FieldError.of(
        reason,
        switch (reason.field().orElse("")) {
          case HowToReach.TELEPHONE -> TELEPHONE;
          case HowToReach.COVERED_BY -> BY;
          case HowToReach.COVERED_FROM -> FROM;
          case HowToReach.COVERED_UNTIL -> UNTIL;
          default -> "";
        });
  }

  Command.SayHowToReach command() {
    return new Command.SayHowToReach(
        person,
        Optional.of(said.text(TELEPHONE)).filter(number -> !number.isEmpty()),
        said.person(BY)
            .map(by -> new Covering(by, day(FROM).orElseThrow(), day(UNTIL).orElseThrow())));
  }
}
