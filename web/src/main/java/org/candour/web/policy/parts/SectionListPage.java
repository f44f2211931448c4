package org.candour.web.policy.parts;

import java.util.List;
import org.candour.config.form.EditTarget;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.PolicySectionList;

/**
 * View model of a list of policy sections, each with its own page.
 *
 * @param about what they belong to
 * @param add the URL for adding one
 */
public record SectionListPage(
    String title,
    String about,
    String back,
    List<SavedChange> saved,
    List<LineView> lines,
    String add,
    String itemName) {
  public SectionListPage {
    lines = List.copyOf(lines);
  }

  /** One section. */
  public record LineView(String name, String sub, String change, String removal) {}

  static SectionListPage of(OpenDraft draft, EditTarget target, String saved) {
    EditablePolicy policy = draft.read().text().orElseThrow();
    PolicySectionList parts = PolicySectionList.of(policy, target.at());
    return new SectionListPage(
        parts.title(),
        policy.breadcrumb(target.at()),
        draft.urlAbove(target.at()),
        SavedChange.of(draft, saved, draft.sectionUrl(target.at(), "")),
        parts.lines().stream()
            .map(
                line ->
                    new LineView(
                        line.name(),
                        line.sub(),
                        draft.sectionUrl(line.at(), "") + (line.alone() ? "&only=yes" : ""),
                        draft.removalUrl(line.at())))
            .toList(),
        draft.addUrl(target.at()),
        parts.itemName());
  }
}
