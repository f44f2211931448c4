package org.candour.web.common.savedforms;

import java.util.List;
import org.candour.application.people.auth.SavedForm;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of the banner that says that a draft has been restored.
 *
 * @param blankUrl shows the form without the draft; empty if the page no longer has the form
 * @param conflicts the questions that a colleague has also changed, with their answers
 * @param older the draft's answers that are not in the form, because others have been saved
 * @param texts what was typed in fields that are no longer on the page
 * @param others the user's other drafts of the same form
 */
public record DraftNotice(
    String partnership,
    String id,
    String saved,
    String until,
    String resumeUrl,
    String blankUrl,
    List<AnswerLine> conflicts,
    List<AnswerLine> older,
    List<String> texts,
    List<Link> others) {

  static DraftNotice restored(
      SavedForm draft, DraftForm.Restored restored, List<SavedForm> ofForm, String blankUrl) {
    List<Link> others =
        ofForm.stream()
            .filter(other -> !other.id().equals(draft.id()))
            .map(
                other ->
                    Link.to(
                        LondonTime.format(other.savedAt()),
                        DraftToken.resumeUrl(other.address(), other.id())))
            .toList();
    return of(draft, blankUrl, restored.conflicts(), restored.older(), restored.left(), others);
  }

  static DraftNotice withoutForm(SavedForm draft) {
    return of(draft, "", List.of(), List.of(), SavedForms.texts(draft), List.of());
  }

  private static DraftNotice of(
      SavedForm draft,
      String blankUrl,
      List<AnswerLine> conflicts,
      List<AnswerLine> older,
      List<String> texts,
      List<Link> others) {
    return new DraftNotice(
        draft.partnership().value(),
        draft.id(),
        LondonTime.format(draft.savedAt()),
        LondonTime.format(LondonTime.dayOf(draft.until())),
        DraftToken.resumeUrl(draft.address(), draft.id()),
        blankUrl,
        conflicts,
        older,
        texts,
        others);
  }
}
