package org.candour.web.common;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.domain.rule.Sentence;

/**
 * View model for the card that tells an agency contact whom to ask.
 *
 * @param telephone empty if no number is recorded
 */
public record ContactCard(String name, String role, String telephone) {
  /** Returns the card for a contact, or none. */
  public static List<ContactCard> of(Optional<BusinessUnitContact> contact) {
    return contact
        .map(
            found ->
                new ContactCard(
                    found.name(), Sentence.capitalise(found.role()), found.telephone().orElse("")))
        .stream()
        .toList();
  }

  /** Returns the card for the contact of some cases, on a page that is not about one case. */
  public static ContactCard forCases(BusinessUnitContact contact, List<String> references) {
    return new ContactCard(
        contact.name(),
        Sentence.capitalise(contact.role())
            + ". Your contact for "
            + Sentence.and(references)
            + ".",
        contact.telephone().orElse(""));
  }

  /** Returns the URL that dials the number, without any extension or note that follows it. */
  public String dial() {
    return "tel:"
        + telephone.replace("(0)", "").replaceAll("[^0-9+()\\s-].*", "").replaceAll("[^0-9+]", "");
  }
}
