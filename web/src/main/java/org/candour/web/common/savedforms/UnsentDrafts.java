package org.candour.web.common.savedforms;

import java.util.List;
import org.candour.application.people.auth.SavedForm;
import org.candour.web.common.Link;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * The pages below a form on which its user has a draft, such as a chronology entry that was typed
 * and never added. Sending the form would leave that text behind, so the user must confirm it.
 */
public record UnsentDrafts(List<Link> pages) {
  public static final UnsentDrafts NONE = new UnsentDrafts(List.of());

  private static final String CONFIRMATION = "leave-unsent";

  /** Selects the drafts whose pages are below the URL. The form's own draft is sent with it. */
  public static UnsentDrafts below(String url, List<SavedForm> drafts) {
    return new UnsentDrafts(
        drafts.stream()
            .filter(draft -> draft.address().startsWith(url + "/"))
            .map(
                draft ->
                    Link.to(
                        draft.title().isBlank() ? "your draft" : draft.title(),
                        DraftToken.resumeUrl(draft.address(), draft.id())))
            .toList());
  }

  /** Returns an error if there is a draft and the user has not chosen to send without it. */
  public List<FieldError> check(FormData data) {
    return pages.isEmpty() || data.is(CONFIRMATION, "yes")
        ? List.of()
        : List.of(
            FieldError.input(
                CONFIRMATION, "Go back and add what you typed, or select “Send without it”"));
  }
}
