package org.candour.web.cases.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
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
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.participants.ReturnPeriod;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.people.organisations.OrganisationContactFields;
import org.candour.web.people.organisations.OrganisationFields;

/** The business unit's form for requesting returns. */
record AgencyRequestForm(RequestTarget target, Facts facts, FormData data) {
  static final String AGENCIES = "agencies";

  /**
   * Marks a form that had boxes for the policy's agencies, so that one without a tick is a choice.
   */
  static final String LISTS_ALL = "lists-all";

  /** The prefix of the field that selects a known person as an agency's contact. */
  static final String CONTACT = "contact-";

  private static final Control<String> MESSAGE = Control.narrative("words", "The message");

  /** The due date for all, where the policy's is missing, has passed or may be too late. */
  private static final Control<LocalDate> DUE = Control.date("due", "The due date");

  private static final Control<LocalDate> PERIOD_FROM =
      Control.date(AgencyEvent.AgenciesAsked.PERIOD_FROM, "The start of the period");
  private static final Control<LocalDate> PERIOD_TO =
      Control.date(AgencyEvent.AgenciesAsked.PERIOD_TO, "The end of the period");

  private static final Control<String> REASON = CommandOptionFields.OVERRIDE_REASON;

  private static final int NEW_ORGANISATIONS = 3;

  /** Returns the inputs for a new contact at an agency. */
  static OrganisationContactFields newContact(String agency, FormData data) {
    return new OrganisationContactFields("new-" + agency + "-", data);
  }

  /** Returns a form with a new contact filled in for each of these organisations, by id. */
  static FormData withContacts(Map<String, NewContact> contacts) {
    FormData data = FormData.empty();
    for (Map.Entry<String, NewContact> contact : contacts.entrySet()) {
      data = newContact(contact.getKey(), data).filledWith(contact.getValue());
    }
    return data;
  }

  /** Returns the contacts typed for these agencies. */
  private static Map<String, NewContact> newContacts(Set<String> agencies, FormData data) {
    Map<String, NewContact> contacts = new TreeMap<>();
    agencies.forEach(
        agency ->
            newContact(agency, data).read().ifPresent(contact -> contacts.put(agency, contact)));
    return contacts;
  }

  /** Returns the input that a reason about a new contact refers to, if it is one. */
  private static Optional<String> contactControl(
      String field, Set<String> agencies, FormData data) {
    return agencies.stream()
        .filter(agency -> field.startsWith(ReturnRequestService.contactField(agency)))
        .findFirst()
        .map(
            agency ->
                newContact(agency, data)
                    .control(field.substring(ReturnRequestService.contactField(agency).length())));
  }

  Set<String> selected() {
    return selectedIn(data);
  }

  /**
   * Returns the agencies that are ticked. The box for a whole group lists its ids, separated by
   * commas.
   */
  static Set<String> selectedIn(FormData data) {
    Set<String> selected = new TreeSet<>(data.all(AGENCIES));
    data.all("agency-group").forEach(group -> selected.addAll(List.of(group.split(",", -1))));
    return selected;
  }

  List<OrganisationFields> organisationSlots() {
    return IntStream.rangeClosed(1, NEW_ORGANISATIONS)
        .mapToObj(number -> new OrganisationFields("organisation-" + number + "-", data))
        .toList();
  }

  private List<OrganisationFields> newOrganisations() {
    return organisationSlots().stream().filter(OrganisationFields::isUsed).toList();
  }

  FormFlow addChecks(FormFlow flow) {
    return flow.check(data -> checkRecipients())
        .controls(dueDate(), PERIOD_FROM, PERIOD_TO)
        .check(data -> checkDueDateIsOpen())
        .check(data -> checkAnswers())
        .controls(MESSAGE, REASON)
        .eachRefusal(this::toError);
  }

  Control<LocalDate> dueDate() {
    return target.needsDueDate() && !onlyAmends()
        ? DUE.required("Enter the date when the returns are due")
        : DUE;
  }

  /** Whether the policy's date has passed, and the form asks no agency that needs another. */
  private boolean onlyAmends() {
    return target.passedDate().isPresent()
        && !target.hasUndatedAgency()
        && newOrganisations().isEmpty()
        && target.asked().containsAll(selected());
  }

  private List<FieldError> checkRecipients() {
    List<FieldError> errors = new ArrayList<>();
    if (selected().isEmpty()
        && newOrganisations().isEmpty()
        && target.asked().isEmpty()
        && leftOut().equals(target.askedUnlessUnticked())) {
      errors.add(FieldError.input(AGENCIES, "Select at least one agency, or add an organisation"));
    }
    selected().forEach(agency -> errors.addAll(newContact(agency, data).validate()));
    newOrganisations().forEach(organisation -> errors.addAll(organisation.contact().validate()));
    return errors;
  }

  private List<FieldError> checkDueDateIsOpen() {
    if (DUE.find(data).isEmpty() || (target.takesDueDate() && !onlyAmends())) {
      return List.of();
    }
    return List.of(
        FieldError.input(
            "",
            "The policy sets the due date. To change it for one agency, use “Change or close” on the Returns tab"));
  }

  /** Whether a rule is enforced, and can be departed from, is left to the engine. */
  private List<FieldError> checkAnswers() {
    return FormAnswers.of(target.questions(facts), data).errors().stream()
        .filter(error -> error.reason().rule().isEmpty())
        .toList();
  }

  ReturnRequestCommand toCommand(boolean mailServer) {
    Map<String, Value> answers =
        new HashMap<>(FormAnswers.of(target.questions(facts), data).values());
    answers.putAll(new ReturnPeriod(PERIOD_FROM.find(data), PERIOD_TO.find(data)).answers());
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
        newContacts(selected(), data),
        MESSAGE.find(data),
        DUE.find(data),
        Map.of(),
        answers,
        mailServer,
        leftOut());
  }

  private Set<String> leftOut() {
    Set<String> leftOut =
        new TreeSet<>(data.is(LISTS_ALL, "yes") ? target.askedUnlessUnticked() : Set.of());
    leftOut.removeAll(selected());
    return leftOut;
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
        .filter(agency -> newContact(agency, data).read().isEmpty())
        .forEach(
            agency ->
                data.person(CONTACT + agency).ifPresent(person -> contacts.put(agency, person)));
    return contacts;
  }

  /** Attaches a reason for refusal to the input that it concerns. */
  FieldError toError(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason, contactControl(field, selected(), data).orElseGet(() -> control(field)));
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
    if (field.equals("until") || field.equals("dueBy")) {
      return DUE.name();
    }
    return Set.of(PERIOD_FROM.name(), REASON.name(), MESSAGE.name(), AGENCIES).contains(field)
        ? field
        : "";
  }
}
