package org.candour.web.policy.parts;

import java.util.List;
import org.candour.config.form.EditTarget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicySectionList;
import org.candour.web.common.Link;

/**
 * View model of a list of policy sections, each with its own page.
 *
 * @param about what they belong to
 * @param add the URL for adding one; empty if there is no form for that
 */
public record SectionListPage(
    String title, String about, String back, List<LineView> lines, String add, String itemName) {
  public SectionListPage {
    lines = List.copyOf(lines);
  }

  /** One section. */
  public record LineView(String name, String sub, String change, String removal) {}

  static SectionListPage of(OpenDraft draft, EditTarget target) {
    EditablePolicy policy = draft.read().text().orElseThrow();
    PolicySectionList parts = PolicySectionList.of(policy, target.at());
    return new SectionListPage(
        parts.title(),
        policy.breadcrumb(target.at()),
        PolicySectionPageFactory.chapterUrl(draft, target.at()),
        parts.lines().stream()
            .map(
                line ->
                    new LineView(
                        line.name(),
                        line.sub(),
                        draft.sectionUrl(line.at(), "") + (line.alone() ? "&only=yes" : ""),
                        line.removable() ? draft.removalUrl(line.at()) : ""))
            .toList(),
        parts.itemName().isEmpty() ? "" : draft.addUrl(target.at()),
        parts.itemName());
  }

  /** Returns the link for adding a section, shown below the list. */
  public Link adding() {
    return Link.to("Add " + itemName, add);
  }
}
