package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.time.LondonTime;

/**
 * A report's first page.
 *
 * @param subtitle its recipient and references
 * @param summary the decision and the summary; empty for a version submitted before layout 5
 * @param signOff who signed it off, by the name that they had then
 * @param earlier the sent versions that it replaces
 */
public record ReportOpening(
    String subtitle,
    List<Passage> summary,
    Optional<ReportView.Act> signOff,
    List<Replaced> earlier) {
  static final String DRAFT = "Draft: not signed off";

  /** A signed version, by its number. */
  public record Replaced(int number, ReportView.Act signOff) {}

  public ReportOpening {
    summary = List.copyOf(summary);
    earlier = List.copyOf(earlier);
  }

  /** Returns the summary followed by the sign-off, or nothing if the report has no such page. */
  public List<Passage> passages() {
    if (summary.isEmpty()) {
      return List.of();
    }
    String sentence =
        signOff
            .map(
                act ->
                    act.name()
                        + ", "
                        + act.role()
                        + ", signed off this report on "
                        + LondonTime.format(LondonTime.dayOf(act.at()))
                        + ".")
            .orElse(DRAFT);
    List<Passage> signatures = new ArrayList<>(List.of(new Passage.Words(sentence)));
    for (Replaced version : earlier) {
      ReportView.Act act = version.signOff();
      signatures.add(
          new Passage.Words(
              "It replaces version "
                  + version.number()
                  + ", which "
                  + act.name()
                  + " signed off on "
                  + LondonTime.format(LondonTime.dayOf(act.at()))
                  + "."));
    }
    List<Passage> passages = new ArrayList<>(summary);
    passages.add(
        new Passage.Labelled(List.of(new Passage.Labelled.Row("Sign-off", true, "", signatures))));
    return passages;
  }
}
