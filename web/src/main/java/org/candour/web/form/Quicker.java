package org.candour.web.form;

import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.candour.casework.cases.CaseView;
import org.candour.journal.Entry;
import org.candour.journal.StepOf;
import org.candour.time.Civil;
import org.candour.web.shared.Page;
import org.candour.web.shared.Pages;

/**
 * The notice shown when a form is submitted for a step that was completed in the meantime. It says
 * who completed it and shows the user's unsaved text.
 *
 * @param who who completed it, capitalised to start a sentence
 * @param href the URL of the page that shows it
 * @param texts the submitted texts that were not recorded
 */
public record Quicker(String who, String what, String when, String href, List<String> texts) {
  private static final int CHANGED = 409;

  /** Within this time, a repeat with no new text counts as a double submission. */
  private static final Duration PRESS = Duration.ofMinutes(10);

  public Quicker {
    texts = List.copyOf(texts);
  }

  /** Returns the step's latest entry, if any. */
  private static Optional<Entry> last(CaseView view, StepOf step) {
    return view.history().stream()
        .filter(entry -> StepOf.in(entry.what()).equals(Optional.of(step)))
        .reduce((earlier, later) -> later);
  }

  /**
   * Whether this user has just recorded the same thing, so that the repeat can redirect as the
   * first submission did.
   */
  public static boolean pressedTwice(CaseView view, StepOf step, Submitted said) {
    return last(view, step)
        .filter(entry -> entry.stamp().by().person().equals(view.caller().who().person()))
        .filter(
            entry ->
                entry.stamp().recorded().isAfter(view.assessment().knownAt().minus(PRESS))
                    && unrecorded(entry, said).isEmpty())
        .isPresent();
  }

  /** Returns the 409 page with the notice, or empty if nothing has been recorded for the step. */
  public static Optional<Response> page(
      Pages pages, Page page, CaseView view, StepOf step, String href, Submitted said) {
    return of(view, step, href, said)
        .map(quicker -> pages.show(CHANGED, "form/quicker.vm", page.failing(true), quicker));
  }

  static Optional<Quicker> of(CaseView view, StepOf step, String href, Submitted said) {
    return last(view, step).map(entry -> of(entry, view, href, said));
  }

  private static Quicker of(Entry entry, CaseView view, String href, Submitted said) {
    boolean own = entry.stamp().by().person().equals(view.caller().who().person());
    String name = view.names().getOrDefault(entry.stamp().by().person().value(), "Somebody else");
    return new Quicker(
        own ? "You" : name,
        view.words().title(entry),
        Civil.words(entry.stamp().recorded()),
        href,
        unrecorded(entry, said));
  }

  private static List<String> unrecorded(Entry entry, Submitted said) {
    List<String> recorded =
        entry.what().answers().values().stream().map(value -> plain(value.words())).toList();
    return said.carried().stream()
        .map(Submitted.Carried::value)
        .map(String::strip)
        .filter(text -> text.chars().anyMatch(Character::isWhitespace))
        .filter(text -> !recorded.contains(plain(text)))
        .toList();
  }

  private static String plain(String text) {
    return text.replace("\r\n", "\n").strip();
  }
}
