package org.candour.web.cases.returns;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.Respondents;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.TextField;
import org.candour.web.people.organisations.OrganisationContactFields;

/**
 * View model of the form that chases agencies, and takes a contact for any that has none.
 *
 * @param mailServer whether emails are sent
 */
public record ChasePage(
    String caseTitle,
    String action,
    String cancelUrl,
    String step,
    List<Recipient> recipients,
    boolean mailServer,
    String key,
    ErrorSummary errors) {

  /**
   * An agency to chase.
   *
   * @param known its contacts so far, with their telephone numbers
   */
  public record Recipient(
      String agency,
      String name,
      List<String> known,
      boolean needsContact,
      boolean contactTyped,
      List<TextField> newContact) {}

  /** Returns whether no agency can be chased until a contact is added. */
  public boolean needsContact() {
    return recipients.stream().allMatch(Recipient::needsContact);
  }

  static ChasePage of(
      CaseView view,
      RequestTarget target,
      Map<String, Respondents> agencies,
      boolean mailServer,
      FormData form,
      List<FieldError> errors) {
    return new ChasePage(
        CaseHeader.name(view),
        ReturnUrls.request(view, target.review().review()),
        ReturnUrls.tab(view),
        target.stepId(),
        new TreeMap<>(agencies)
            .entrySet().stream()
                .map(
                    agency -> {
                      String name = view.framework().register().agencyName(agency.getKey());
                      OrganisationContactFields contact =
                          AgencyRequestForm.newContact(agency.getKey(), form);
                      return new Recipient(
                          agency.getKey(),
                          name,
                          ReturnRow.contacts(agency.getValue()),
                          ReturnsPageBuilder.needsContact(agency.getValue(), mailServer),
                          contact.read().isPresent(),
                          contact.inputs(name, errors));
                    })
                .toList(),
        mailServer,
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }
}
