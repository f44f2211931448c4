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

/**
 * The inputs for an organisation and its first contact, on the directory's pages and on the request
 * form.
 *
 * @param prefix the start of the inputs' names
 */
public record OrganisationFields(String prefix, FormData form) {
  private static final List<String> PARTS =
      List.of("name", "agency", "location", "mailbox", "telephone");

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

  /** Returns the agencies that an organisation can come under. */
  public static List<Option> agencyOptions(Framework framework) {
    return framework.policyAgencies().stream()
        .map(agency -> new Option(agency.id(), agency.name()))
        .toList();
  }

  /** Places each refusal beside its input. */
  public List<FieldError> atControls(List<Reason> reasons) {
    return reasons.stream()
        .map(reason -> FieldError.of(reason, control(reason.field().orElse(""))))
        .toList();
  }
}
