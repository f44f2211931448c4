package org.candour.web.people;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.CoverPeriod;
import org.candour.domain.journal.PersonEvent.HowToReach;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.ContactDetails;
import org.candour.engine.text.NameComparator;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Parts;
import org.candour.web.common.form.Question.Pick;

/** The form for a person's telephone number and who covers for them. */
record ContactDetailsForm(PersonId person, PeopleView view, Caller caller, FormData formData) {
  private static final String TELEPHONE = "telephone";
  private static final String BY = "by";
  private static final String FROM = "from";
  private static final String UNTIL = "until";

  /** Whether the form has been submitted. Until then it shows the stored values. */
  private boolean isSubmitted() {
    return formData.fields().containsKey(TELEPHONE);
  }

  private ContactDetails stored() {
    return view.roster().contactDetails(person);
  }

  /** Returns the stored cover arrangement, unless it has ended. */
  private Optional<CoverPeriod> currentCover() {
    return stored()
        .cover()
        .filter(coverPeriod -> !coverPeriod.until().isBefore(LondonTime.dayOf(view.now())));
  }

  ContactDetailsPage page(List<FieldError> errors) {
    String by =
        isSubmitted()
            ? formData.text(BY)
            : currentCover().map(coverPeriod -> coverPeriod.by().value()).orElse("");
    return new ContactDetailsPage(
        new AppointmentFormatter(view).name(person),
        person.equals(caller.user().person()),
        person.value(),
        PeopleUrls.people(caller) + "/reach",
        PeopleUrls.person(caller, person),
        isSubmitted() ? formData.text(TELEPHONE) : stored().telephone().orElse(""),
        others(by),
        days(FROM, currentCover().map(CoverPeriod::from)),
        days(UNTIL, currentCover().map(CoverPeriod::until)),
        ErrorSummary.of(errors));
  }

  private Parts days(String name, Optional<LocalDate> before) {
    return isSubmitted() || before.isEmpty()
        ? Parts.of(name, formData)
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
        .on(LondonTime.dayOf(view.now()))
        .map(Appointment::person)
        .distinct()
        .filter(other -> !other.equals(person))
        .map(
            other ->
                new Pick(
                    other.value(),
                    new AppointmentFormatter(view).name(other),
                    other.value().equals(picked)))
        .sorted(Comparator.comparing(Pick::label, NameComparator.UK))
        .toList();
  }

  private Optional<LocalDate> day(String name) {
    return DateInput.read(name, formData).when().map(when -> when.day());
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (!formData.text(BY).isEmpty()) {
      validateDate(FROM, "The first day ", "Enter the first day of cover", errors);
      validateDate(UNTIL, "The last day ", "Enter the last day of cover", errors);
    }
    return errors;
  }

  private void validateDate(String name, String called, String missing, List<FieldError> errors) {
    DateInput day = DateInput.read(name, formData);
    day.errors().ifPresent(w -> errors.add(FieldError.input(name, called + w)));
    if (day.when().isEmpty() && day.errors().isEmpty()) {
      errors.add(FieldError.input(name, missing));
    }
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  static FieldError errors(Reason reason) {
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

  PersonCommand.SayHowToReach command() {
    return new PersonCommand.SayHowToReach(
        person,
        Optional.of(formData.text(TELEPHONE)).filter(number -> !number.isEmpty()),
        formData
            .person(BY)
            .map(by -> new CoverPeriod(by, day(FROM).orElseThrow(), day(UNTIL).orElseThrow())));
  }
}
