package org.candour.web.people;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.WorkEmailAddress;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** The form that adds or renames a person. */
record PersonNameForm(PeopleView view, Caller caller, FormData formData) {
  private static final String WHO = "who";
  private static final String NAME = "name";
  private static final String ADDRESS = "address";
  private static final int MAX_ID_LENGTH = 80;

  /** Returns the person, if they are already known to the partnership. */
  Optional<PersonId> known() {
    return new AppointmentFormatter(view).person(formData.text(WHO));
  }

  PersonNamePage page(List<FieldError> errors) {
    Optional<PersonId> known = known();
    boolean renaming = known.isPresent() && !formData.is("adding", "yes");
    String before = known.map(new AppointmentFormatter(view)::name).orElse("");
    return new PersonNamePage(
        PeopleUrls.people(caller) + "/name",
        known
            .filter(k -> renaming)
            .map(k -> PeopleUrls.person(caller, k))
            .orElse(PeopleUrls.people(caller)),
        renaming,
        before,
        formData.text(WHO),
        formData.text(NAME).isEmpty() && renaming ? before : formData.text(NAME),
        formData.fields().containsKey(ADDRESS) ? formData.text(ADDRESS) : currentEmail(),
        FieldError.messageFor(WHO, errors),
        FieldError.messageFor(NAME, errors),
        FieldError.messageFor(ADDRESS, errors),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  /** Returns the person's current email address. */
  private String currentEmail() {
    return known().flatMap(view.roster()::address).orElse("");
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (formData.text(NAME).isEmpty()) {
      errors.add(FieldError.input(NAME, "Enter the person's name"));
    }
    if (!formData.text(ADDRESS).isEmpty()
        && !WorkEmailAddress.isValid(WorkEmailAddress.extract(formData.text(ADDRESS)))) {
      errors.add(FieldError.input(ADDRESS, WorkEmailAddress.WRONG.replaceFirst("\\.$", "")));
    }
    if (formData.text(WHO).isEmpty()) {
      errors.add(FieldError.input(WHO, "Enter their sign-in identifier"));
    } else if (formData.text(WHO).length() > MAX_ID_LENGTH) {
      errors.add(FieldError.input(WHO, "The sign-in identifier must be 80 characters or fewer"));
    } else if (formData.is("adding", "yes") && known().isPresent()) {
      errors.add(
          FieldError.input(
              WHO,
              "This identifier already belongs to "
                  + known().map(new AppointmentFormatter(view)::name).orElse("this person")));
    }
    return errors;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  static FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason, field.equals("person") ? WHO : List.of(NAME, ADDRESS).contains(field) ? field : "");
  }

  PersonCommand.NamePerson command() {
    boolean none = formData.text(ADDRESS).isEmpty() && currentEmail().isEmpty();
    return new PersonCommand.NamePerson(
        person(),
        formData.text(NAME),
        none || !formData.fields().containsKey(ADDRESS)
            ? Optional.empty()
            : Optional.of(formData.text(ADDRESS)));
  }

  PersonId person() {
    return new PersonId(formData.text(WHO));
  }
}
