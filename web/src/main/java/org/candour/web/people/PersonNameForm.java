package org.candour.web.people;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.people.WorkEmailAddress;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** The form that adds or renames a person. */
record PersonNameForm(PeopleView view, Caller caller) {
  /** An email address, without any display name pasted from an email client. */
  static final Control<String> ADDRESS =
      Control.text("address")
          .map(WorkEmailAddress::extract)
          .check(WorkEmailAddress::isValid, WorkEmailAddress.WRONG.replaceFirst("\\.$", ""));

  private static final int MAX_ID_LENGTH = 80;
  private static final Control<String> NAME =
      Control.text("name").required("Enter the person's name");
  private static final Control<String> PERSON =
      Control.text("who")
          .required("Enter their sign-in identifier")
          .check(
              id -> id.length() <= MAX_ID_LENGTH,
              "The sign-in identifier must be 80 characters or fewer");

  /**
   * View model of the form and its preview.
   *
   * @param name the name entered, or else the current one
   * @param address the address entered, or the current one if the field was not sent
   */
  public record View(
      String action,
      String back,
      boolean renaming,
      String currentName,
      String name,
      String address) {}

  FormFlow flow() {
    return FormFlow.of(form -> page("people/name-form.vm", form.data()))
        .controls(NAME, ADDRESS, PERSON)
        .check(this::checkNotTaken)
        .refusalAt("person", PERSON.name())
        .preview(data -> page("people/name-check.vm", data));
  }

  /** Returns the details of the person whom the form renames; none if it adds one. */
  FormData stored(FormData data) {
    return known(data)
        .filter(person -> !data.is("adding", "yes"))
        .map(
            person ->
                FormData.empty()
                    .with(PERSON.name(), person.value())
                    .with(NAME.name(), currentName(data))
                    .with(ADDRESS.name(), currentAddress(data)))
        .orElseGet(FormData::empty);
  }

  /** An empty address removes the current one. */
  PersonCommand.NamePerson command(FormData data) {
    String address = data.text(ADDRESS.name());
    boolean stillHasNone = address.isEmpty() && currentAddress(data).isEmpty();
    return new PersonCommand.NamePerson(
        person(data),
        NAME.get(data),
        stillHasNone || !sendsAddress(data) ? Optional.empty() : Optional.of(address));
  }

  PersonId person(FormData data) {
    return new PersonId(PERSON.get(data));
  }

  private List<FieldError> checkNotTaken(FormData data) {
    if (!data.is("adding", "yes") || known(data).isEmpty()) {
      return List.of();
    }
    return List.of(
        FieldError.input(PERSON.name(), "This identifier already belongs to " + currentName(data)));
  }

  private FormPage page(String template, FormData data) {
    Optional<PersonId> renamed = known(data).filter(person -> !data.is("adding", "yes"));
    View page =
        new View(
            PeopleUrls.people(caller) + "/name",
            renamed
                .map(person -> PeopleUrls.person(caller, person))
                .orElse(PeopleUrls.people(caller)),
            renamed.isPresent(),
            currentName(data),
            NAME.find(data).orElse(renamed.isPresent() ? currentName(data) : ""),
            sendsAddress(data) ? data.text(ADDRESS.name()) : currentAddress(data));
    return new FormPage(template, PeopleUrls.subpage(caller, "Name and email address"), page);
  }

  /** Returns the person, if they are already known to the partnership. */
  private Optional<PersonId> known(FormData data) {
    return PERSON.find(data).flatMap(new AppointmentFormatter(view)::person);
  }

  private String currentName(FormData data) {
    return known(data).map(person -> PersonNames.nameOf(view.names(), person)).orElse("");
  }

  private String currentAddress(FormData data) {
    return known(data).flatMap(view.roster()::address).orElse("");
  }

  private static boolean sendsAddress(FormData data) {
    return data.fields().containsKey(ADDRESS.name());
  }
}
