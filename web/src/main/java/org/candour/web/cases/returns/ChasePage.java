package org.candour.web.cases.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.Respondents;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.FormData;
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
    boolean mailServer) {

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
      OrganisationContactFields newContact) {}

  /** Returns whether no agency can be chased until a contact is added. */
  public boolean needsContact() {
    return recipients.stream().allMatch(Recipient::needsContact);
  }

  static ChasePage of(
      CaseView view,
      RequestTarget target,
      Map<String, Respondents> agencies,
      boolean mailServer,
      FormData data) {
    List<Recipient> recipients = new ArrayList<>();
    for (Map.Entry<String, Respondents> agency : new TreeMap<>(agencies).entrySet()) {
      recipients.add(
          new Recipient(
              agency.getKey(),
              view.framework().register().agencyName(agency.getKey()),
              ReturnRow.contacts(agency.getValue()),
              ReturnsPageBuilder.needsContact(agency.getValue(), mailServer),
              AgencyRequestForm.newContact(agency.getKey(), data)));
    }
    return new ChasePage(
        CaseHeader.name(view),
        ReturnUrls.request(view, target.review().review()),
        ReturnUrls.tab(view),
        target.stepId(),
        recipients,
        mailServer);
  }
}
