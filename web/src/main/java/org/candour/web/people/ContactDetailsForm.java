package org.candour.web.people;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.form.Option;
import org.candour.domain.journal.PersonEvent.ContactDetailsSet;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.ContactDetails;
import org.candour.engine.text.NameComparator;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** The form for a person's telephone number, when they are away and who covers for them. */
record ContactDetailsForm(PersonId person, PeopleView view, Caller caller) {
  private static final Control<String> TELEPHONE = Control.text("telephone");
  private static final String AWAY = "away";
  private static final Control<String> BY = Control.text("by");
  private static final Control<LocalDate> FROM =
      Control.date("from", "The first day")
          .required("Enter the first day away")
          .onlyIf(ContactDetailsForm::isAway);
  private static final Control<LocalDate> UNTIL =
      Control.date("until", "The last day")
          .required("Enter the last day away")
          .onlyIf(ContactDetailsForm::isAway);

  public record View(
      String name,
      boolean self,
      String personId,
      String action,
      String back,
      List<Option> colleagues) {}

  FormFlow flow() {
    return FormFlow.of(
            "people/reach.vm",
            PeopleUrls.subpage(caller, "Contact details"),
            form ->
                new View(
                    PersonNames.nameOf(view.names(), person),
                    person.equals(caller.user().person()),
                    person.value(),
                    PeopleUrls.people(caller) + "/reach",
                    PeopleUrls.person(caller, person),
                    colleagues()))
        .editing(stored())
        .controls(FROM, UNTIL)
        .refusalAt(ContactDetailsSet.TELEPHONE, TELEPHONE.name())
        .refusalAt(ContactDetailsSet.COVERED_BY, BY.name())
        .refusalAt(ContactDetailsSet.COVERED_FROM, FROM.name())
        .refusalAt(ContactDetailsSet.COVERED_UNTIL, UNTIL.name());
  }

  /** Returns the stored details, without a time away that has ended. */
  FormData stored() {
    ContactDetails details = view.roster().contactDetails(person);
    FormData data = FormData.empty().with(TELEPHONE.name(), details.telephone().orElse(""));
    return details
        .away()
        .filter(away -> !away.until().isBefore(LondonTime.dayOf(view.now())))
        .map(
            away ->
                data.with(AWAY, "yes")
                    .with(BY.name(), away.by().map(PersonId::value).orElse(""))
                    .with(FROM.name(), away.from())
                    .with(UNTIL.name(), away.until()))
        .orElseGet(() -> data.with(AWAY, "no"));
  }

  PersonCommand.SetContactDetails command(FormData data) {
    return new PersonCommand.SetContactDetails(
        person,
        TELEPHONE.find(data),
        isAway(data)
            ? Optional.of(new AwayPeriod(data.person(BY.name()), FROM.get(data), UNTIL.get(data)))
            : Optional.empty());
  }

  private static boolean isAway(FormData data) {
    return data.is(AWAY, "yes");
  }

  /** Returns the other people who hold an appointment today. */
  private List<Option> colleagues() {
    return view.roster()
        .appointments()
        .at(view.now())
        .on(LondonTime.dayOf(view.now()))
        .map(Appointment::person)
        .distinct()
        .filter(other -> !other.equals(person))
        .map(
            other ->
                new Option(
                    other.value(), caller.label(other, PersonNames.nameOf(view.names(), other))))
        .sorted(Comparator.comparing(Option::label, NameComparator.UK))
        .toList();
  }
}
