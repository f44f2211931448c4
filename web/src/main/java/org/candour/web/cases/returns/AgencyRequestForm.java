package org.candour.web.cases.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.domain.criteria.Facts;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.people.organisations.OrganisationContactFields;
import org.candour.web.people.organisations.OrganisationFields;

/** The business unit's form for requesting returns. */
record AgencyRequestForm(RequestTarget target, Facts facts, FormData form) {
  static final String AGENCIES = "agencies";

  /** The prefix of the field that selects a known person as an agency's contact. */
  static final String CONTACT = "contact-";

  static final String MESSAGE = "words";

  /** The due date for all, where the policy sets none. */
  static final String DUE = "due";

  /** The field that selects one agency to have a different deadline. */
  static final String DEADLINE_AGENCY = "one";

  static final String DEADLINE = "until";
  static final String REASON = "why";

  private static final int NEW_ORGANISATIONS = 3;

  /** Returns the inputs for a new contact at an agency. */
  static OrganisationContactFields newContact(String agency, FormData form) {
    return new OrganisationContactFields("new-" + agency + "-", form);
  }

  /** Returns the contacts typed for these agencies. */
  static Map<String, NewContact> newContacts(Set<String> agencies, FormData form) {
    Map<String, NewContact> contacts = new TreeMap<>();
    agencies.forEach(
        agency ->
            newContact(agency, form).read().ifPresent(contact -> contacts.put(agency, contact)));
    return contacts;
  }

  /** Returns the input that a reason about a new contact refers to, if it is one. */
  static Optional<String> contactControl(String field, Set<String> agencies, FormData form) {
    return agencies.stream()
        .filter(agency -> field.startsWith(ReturnRequestService.contactField(agency)))
        .findFirst()
        .map(
            agency ->
                newContact(agency, form)
                    .control(field.substring(ReturnRequestService.contactField(agency).length())));
  }

  Set<String> selected() {
    return selectedIn(form);
  }

  /**
   * Returns the agencies that are ticked. The box for a whole group lists its ids, separated by
   * commas.
   */
  static Set<String> selectedIn(FormData form) {
    Set<String> selected = new TreeSet<>(form.all(AGENCIES));
    form.all("agency-group").forEach(group -> selected.addAll(List.of(group.split(",", -1))));
    return selected;
  }

  List<OrganisationFields> organisationSlots() {
    return IntStream.rangeClosed(1, NEW_ORGANISATIONS)
        .mapToObj(number -> new OrganisationFields("organisation-" + number + "-", form))
        .toList();
  }

  private List<OrganisationFields> newOrganisations() {
    return organisationSlots().stream().filter(OrganisationFields::isUsed).toList();
  }

  List<FieldError> validate() {
    List<FieldError> errors = new ArrayList<>();
    if (selected().isEmpty() && newOrganisations().isEmpty() && target.asked().isEmpty()) {
      errors.add(FieldError.input(AGENCIES, "Select at least one agency, or add an organisation"));
    }
    selected().forEach(agency -> errors.addAll(newContact(agency, form).validate()));
    newOrganisations().forEach(organisation -> errors.addAll(organisation.contact().validate()));
    DateInput.read(DUE, form)
        .errors()
        .ifPresent(fault -> errors.add(FieldError.input(DUE, "The due date " + fault)));
    if (date(DUE).filter(day -> !target.takesDueDate()).isPresent()) {
      errors.add(
          FieldError.input(
              "", "The policy sets the due date. Use “Set a different deadline” for one agency"));
    }
    errors.addAll(
        FormAnswers.of(target.questions(facts), form).errors().stream()
            .filter(this::blocks)
            .toList());
    errors.addAll(validateDeadline());
    errors.addAll(CommandOptionFields.checkLength(MESSAGE, form));
    errors.addAll(CommandOptionFields.checkLength(REASON, form));
    return errors;
  }

  /** Whether a rule is enforced, and can be departed from, is left to the engine. */
  private boolean blocks(FieldError error) {
    return error.reason().rule().isEmpty();
  }

  private List<FieldError> validateDeadline() {
    List<FieldError> errors = new ArrayList<>();
    DateInput day = DateInput.read(DEADLINE, form);
    boolean dated = day.when().isPresent() || day.errors().isPresent();
    if (form.text(DEADLINE_AGENCY).isEmpty()) {
      return dated
          ? List.of(
              FieldError.input(DEADLINE_AGENCY, "Select the agency that this deadline is for"))
          : List.of();
    }
    day.errors()
        .ifPresent(fault -> errors.add(FieldError.input(DEADLINE, "The deadline " + fault)));
    if (!dated) {
      errors.add(FieldError.input(DEADLINE, "Enter the agency’s deadline"));
    }
    if (form.text(REASON).isEmpty()) {
      errors.add(FieldError.input(REASON, "Enter the reason for the different deadline"));
    }
    return errors;
  }

  ReturnRequestCommand toCommand(boolean mailServer) {
    return new ReturnRequestCommand.RequestReturns(
        target.review().review(),
        target.stepId(),
        selected(),
        newOrganisations().stream()
            .map(
                fields ->
                    new ReturnRequestCommand.NewOrganisation(
                        fields.read(), fields.contact().read()))
            .toList(),
        selectedContacts(),
        newContacts(selected(), form),
        Optional.of(form.text(MESSAGE)).filter(text -> !text.isEmpty()),
        date(DUE),
        date(DEADLINE).map(day -> Map.of(form.text(DEADLINE_AGENCY), day)).orElse(Map.of()),
        FormAnswers.of(target.questions(facts), form).values(),
        mailServer);
  }

  /** Builds the command for a review that asks agencies for nothing: it only involves them. */
  CaseCommand toInvolvement() {
    return new AgencyCommand.AskAgencies(
        target.review().review(), "", selected(), selectedContacts(), Optional.empty(), Map.of());
  }

  /** A contact who was typed in takes the place of the one suggested in the list. */
  private Map<String, PersonId> selectedContacts() {
    Map<String, PersonId> contacts = new TreeMap<>();
    selected().stream()
        .filter(agency -> newContact(agency, form).read().isEmpty())
        .forEach(
            agency ->
                form.person(CONTACT + agency).ifPresent(person -> contacts.put(agency, person)));
    return contacts;
  }

  private Optional<LocalDate> date(String name) {
    return DateInput.read(name, form).when().map(EventTime::day);
  }

  /** Attaches a reason for refusal to the input that it concerns. */
  FieldError toError(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason, contactControl(field, selected(), form).orElseGet(() -> control(field)));
  }

  private String control(String field) {
    List<OrganisationFields> organisations = newOrganisations();
    for (int i = 0; i < organisations.size(); i++) {
      String prefix = ReturnRequestService.organisationField(i);
      if (field.startsWith(prefix)) {
        return organisations.get(i).control(field.substring(prefix.length()));
      }
    }
    if (target.questions(facts).stream()
        .anyMatch(question -> question.field().id().equals(field))) {
      return FormAnswers.ANSWER + field;
    }
    if (field.equals(DEADLINE) && date(DEADLINE).isEmpty()) {
      return DUE;
    }
    return Set.of(DEADLINE, REASON, MESSAGE, AGENCIES).contains(field) ? field : "";
  }
}
