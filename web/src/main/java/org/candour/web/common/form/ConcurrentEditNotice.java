package org.candour.web.common.form;

import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;

/**
 * The notice shown when a form is submitted for a step that was completed in the meantime. It says
 * who completed it and shows the user's unsaved text.
 *
 * @param completedBy who completed it, capitalised to start a sentence
 * @param href the URL of the page that shows it
 * @param texts the submitted texts that were not recorded
 */
public record ConcurrentEditNotice(
    String completedBy, String title, String when, String href, List<String> texts) {
  private static final int CONFLICT = 409;

  /** Within this time, a repeat with no new text counts as a double submission. */
  private static final Duration DOUBLE_SUBMIT_WINDOW = Duration.ofMinutes(10);

  public ConcurrentEditNotice {
    texts = List.copyOf(texts);
  }

  /** Returns the step's latest entry, if any. */
  private static Optional<JournalEntry> last(CaseView view, ReviewStepKey step) {
    return view.history().stream()
        .filter(entry -> ReviewStepKey.from(entry.event()).equals(Optional.of(step)))
        .reduce((earlier, later) -> later);
  }

  /**
   * Whether this user has just recorded the same thing, so that the repeat can redirect as the
   * first submission did.
   */
  public static boolean isDoubleSubmit(CaseView view, ReviewStepKey step, FormData formData) {
    return last(view, step)
        .filter(entry -> entry.metadata().by().person().equals(view.caller().user().person()))
        .filter(
            entry ->
                entry
                        .metadata()
                        .recorded()
                        .isAfter(view.assessment().knownAt().minus(DOUBLE_SUBMIT_WINDOW))
                    && unrecorded(entry, formData).isEmpty())
        .isPresent();
  }

  /** Returns the 409 page with the notice, or empty if nothing has been recorded for the step. */
  public static Optional<Response> page(
      Page page, CaseView view, ReviewStepKey step, String href, FormData formData) {
    return of(view, step, href, formData)
        .map(notice -> PageResponses.show(CONFLICT, "form/quicker.vm", page.failing(true), notice));
  }

  static Optional<ConcurrentEditNotice> of(
      CaseView view, ReviewStepKey step, String href, FormData formData) {
    return last(view, step).map(entry -> of(entry, view, href, formData));
  }

  private static ConcurrentEditNotice of(
      JournalEntry entry, CaseView view, String href, FormData formData) {
    boolean own = entry.metadata().by().person().equals(view.caller().user().person());
    String name = PersonNames.nameOf(view.names(), entry.metadata().by().person(), "Another user");
    return new ConcurrentEditNotice(
        own ? "You" : name,
        view.formatter().title(entry),
        LondonTime.format(entry.metadata().recorded()),
        href,
        unrecorded(entry, formData));
  }

  private static List<String> unrecorded(JournalEntry entry, FormData formData) {
    List<String> recorded =
        entry.event().answers().values().stream()
            .map(value -> normalise(value.displayText()))
            .toList();
    return formData.carried().stream()
        .map(FormData.HiddenField::value)
        .map(String::strip)
        .filter(text -> text.chars().anyMatch(Character::isWhitespace))
        .filter(text -> !recorded.contains(normalise(text)))
        .toList();
  }

  private static String normalise(String text) {
    return text.replace("\r\n", "\n").strip();
  }
}
