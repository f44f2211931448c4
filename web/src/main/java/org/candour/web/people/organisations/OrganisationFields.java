package org.candour.web.people.organisations;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.people.organisations.OrganisationService;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.TextField;

/**
 * The inputs for an organisation and its first contact, on the directory's pages and on the request
 * form.
 *
 * @param prefix the start of the inputs' names
 */
public record OrganisationFields(String prefix, FormData form) {
  private static final List<String> PARTS =
      List.of("name", "agency", "location", "mailbox", "telephone");

  /**
   * View model of the inputs.
   *
   * @param subject what tells these inputs from others on the page; may be empty
   * @param used whether anything was typed into them
   */
  public record Inputs(
      String subject,
      boolean used,
      TextField name,
      String agencyField,
      List<Question.Pick> agencies,
      String agencyError,
      List<TextField> details,
      List<TextField> contact) {}

  public OrganisationContactFields contact() {
    return new OrganisationContactFields(prefix + "contact-", form);
  }

  public boolean isUsed() {
    return contact().read().isPresent()
        || PARTS.stream().anyMatch(part -> !form.text(prefix + part).isEmpty());
  }

  public OrganisationDetails read() {
    return new OrganisationDetails(
        form.text(prefix + "agency"),
        form.text(prefix + "name"),
        form.text(prefix + "location"),
        optional("mailbox"),
        optional("telephone"));
  }

  private Optional<String> optional(String part) {
    return Optional.of(form.text(prefix + part)).filter(text -> !text.isEmpty());
  }

  /** Returns the input that a reason's field, without its own prefix, refers to; or empty. */
  public String control(String field) {
    if (field.startsWith(OrganisationService.CONTACT)) {
      return contact().control(field.substring(OrganisationService.CONTACT.length()));
    }
    return PARTS.contains(field) ? prefix + field : "";
  }

  public Inputs inputs(Framework framework, String subject, List<FieldError> errors) {
    return new Inputs(
        subject,
        isUsed(),
        TextField.of(prefix + "name", "Organisation name", form, errors)
            .withHint("Do not enter a person’s name or home address.")
            .about(subject),
        prefix + "agency",
        framework.policyAgencies().stream()
            .map(
                agency ->
                    new Question.Pick(
                        agency.id(), agency.name(), form.is(prefix + "agency", agency.id())))
            .toList(),
        FieldError.messageFor(prefix + "agency", errors),
        List.of(
            TextField.of(prefix + "location", "Town or postcode (optional)", form, errors)
                .withHint("Needed only if another organisation has the same name.")
                .about(subject),
            TextField.of(prefix + "mailbox", "Team mailbox (optional)", form, errors)
                .withHint("It gets a copy of each request. Emails never say who a case is about.")
                .ofType("email")
                .about(subject),
            TextField.of(prefix + "telephone", "Main telephone number (optional)", form, errors)
                .ofType("tel")
                .about(subject)),
        contact().inputs(subject, errors));
  }

  /** Returns the agencies that an organisation can come under. */
  public static List<Option> agencyOptions(Framework framework) {
    return framework.policyAgencies().stream()
        .map(agency -> new Option(agency.id(), agency.name()))
        .toList();
  }

  List<FieldError> atControls(List<Reason> reasons) {
    return reasons.stream()
        .map(reason -> FieldError.of(reason, control(reason.field().orElse(""))))
        .toList();
  }
}
