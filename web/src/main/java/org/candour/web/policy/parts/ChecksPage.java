package org.candour.web.policy.parts;

import java.util.List;
import org.candour.config.defect.Defect;
import org.candour.config.form.PlainChecks;
import org.candour.web.form.ErrorSummary;
import org.candour.web.shared.Link;

/**
 * View model of what blocks the draft from being sent, with the fixes. The same checks apply when
 * it is sent.
 *
 * @param stops the problems with the draft as a whole, each with a link
 * @param playing whether its examples are still running
 */
public record ChecksPage(
    String action,
    String draft,
    String seen,
    List<Link> stops,
    List<WrongView> defects,
    List<WrongView> warnings,
    boolean playing,
    List<ExampleGroup> groups,
    ErrorSummary wrong) {

  /** One problem, with a link to where it can be fixed. */
  public record WrongView(String where, String says, String mend, String href) {}

  static ChecksPage of(
      OpenDraft draft,
      List<Link> stops,
      boolean playing,
      List<ExampleGroup> groups,
      ErrorSummary wrong) {
    PlainChecks plain = draft.plain();
    return new ChecksPage(
        draft.home() + "/checks",
        draft.home(),
        draft.seen(draft.draft().draft().revision()),
        stops,
        draft.defects().stream().map(defect -> wrong(draft, plain, defect)).toList(),
        draft.read().warnings().stream().map(defect -> wrong(draft, plain, defect)).toList(),
        playing,
        groups,
        wrong);
  }

  private static WrongView wrong(OpenDraft draft, PlainChecks plain, Defect defect) {
    String at = defect.place().path();
    String where = draft.read().text().map(text -> text.trail(at)).orElse("");
    return new WrongView(
        where.isEmpty() ? "Line " + defect.place().line() + " of the text" : where,
        plain.says(defect),
        plain.mend(defect),
        draft.read().text().isEmpty() || at.isEmpty()
            ? draft.home() + "/text#line-" + defect.place().line()
            : draft.part(at, ""));
  }
}
