package org.candour.web.common.savedforms;

import java.util.List;
import java.util.Map;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.notes.FormDraftRow;
import org.candour.application.people.auth.FormDraftService;
import org.candour.web.common.form.FormBaseline;

/**
 * A draft that no one typed, with which the demo shows a form already filled in.
 *
 * @param action the URL that the form posts to, which must also show it. The form must be one whose
 *     drafts are told apart by that URL alone
 * @param answers the values, by field name, of questions that the form shows blank
 */
public record PreparedDraft(String action, String title, Map<String, List<String>> answers) {

  /** Saves the draft, unless the user already has one of this form. */
  public void saveFor(TenantUser user, FormDraftService drafts) {
    String form = DraftForm.idPrefixAt(action);
    if (drafts.of(user, id -> id.startsWith(form)).isEmpty()) {
      FormBaseline blank = FormBaseline.UNKNOWN.covering(answers.keySet());
      drafts.save(
          user,
          new FormDraftService.Window(DraftForm.newId(form), "", ""),
          FormDraftService.Topic.ofPage(action),
          new FormDraftRow.Content(action, title, new DraftAnswers(blank, answers).toStore()));
    }
  }
}
