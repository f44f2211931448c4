package org.candour.web.cases.access;

import java.util.Comparator;
import java.util.List;
import org.candour.application.cases.protections.ProtectionsView;
import org.candour.application.common.request.Caller;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.form.FormData;

/**
 * View model of a case's protections, as the business unit sees them.
 *
 * @param cards those to check come first
 * @param notes confirms the decision just made, if there is more to say than a banner holds
 * @param unsavedReason what the user typed in a form that a colleague's decision has since removed
 */
public record ProtectionsSection(
    List<ProtectionCard> cards, List<String> notes, String unsavedReason) {

  static ProtectionsSection of(
      ProtectionsView view, Caller caller, FormData sent, List<String> notes) {
    List<ProtectionCard> cards =
        view.rows().stream()
            .sorted(Comparator.comparing(ProtectionsView.Row::checked))
            .map(row -> ProtectionCard.of(row, caller, view.reference()))
            .toList();
    String formId = sent.text(ProtectionForm.ID);
    boolean isShown = cards.stream().anyMatch(card -> card.hasForm(formId));
    return new ProtectionsSection(cards, notes, isShown ? "" : ProtectionForm.typedReason(sent));
  }

  public long unchecked() {
    return cards.stream().filter(card -> !card.row().checked()).count();
  }

  /** Whether one of the cards is this person's conflict of interest. */
  boolean showsConflictOf(String person) {
    ProtectionKey conflict = ProtectionKey.conflict(new PersonId(person));
    return cards.stream().anyMatch(card -> card.row().key().equals(conflict));
  }
}
