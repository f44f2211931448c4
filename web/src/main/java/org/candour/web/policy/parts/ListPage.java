package org.candour.web.policy.parts;

import java.util.List;
import org.candour.config.form.Manuscript;
import org.candour.config.form.Parts;
import org.candour.config.form.Spot;
import org.candour.web.shared.Link;

/**
 * View model of a list of policy sections, each with its own page.
 *
 * @param about what they belong to
 * @param add the URL for adding one; empty if there is no form for that
 */
public record ListPage(
    String title, String about, String back, List<LineView> lines, String add, String what) {
  public ListPage {
    lines = List.copyOf(lines);
  }

  /** One section. */
  public record LineView(String name, String sub, String change, String removal) {}

  static ListPage of(OpenDraft draft, Spot spot) {
    Manuscript text = draft.read().text().orElseThrow();
    Parts parts = Parts.of(text, spot.at());
    return new ListPage(
        parts.title(),
        text.trail(spot.at()),
        PartPages.back(draft, spot.at()),
        parts.lines().stream()
            .map(
                line ->
                    new LineView(
                        line.name(),
                        line.sub(),
                        draft.part(line.at(), "") + (line.alone() ? "&only=yes" : ""),
                        line.removable() ? draft.removal(line.at()) : ""))
            .toList(),
        parts.what().isEmpty() ? "" : draft.adding(spot.at()),
        parts.what());
  }

  /** Returns the link for adding a section, shown below the list. */
  public Link adding() {
    return Link.to("Add " + what, add);
  }
}
