package org.candour.web.policy.parts;

import java.util.List;
import org.candour.config.pathway.PathwayGraph;
import org.candour.web.common.Link;

/**
 * View model of the editor's first page.
 *
 * @param unreadable whether the draft cannot be parsed and can only be fixed as text
 * @param matters the pathways that are about no person, such as a bulletin
 */
public record EditorHomePage(
    String draft,
    String reading,
    List<SavedChange> saved,
    boolean unreadable,
    int errors,
    List<Link> pathways,
    List<Link> matters,
    List<Link> overviews,
    List<Link> settings) {

  static EditorHomePage of(OpenDraft draft, String saved) {
    return new EditorHomePage(
        draft.url(),
        draft.readingUrl(),
        SavedChange.of(draft, saved, draft.chaptersUrl()),
        draft.read().text().isEmpty() || draft.read().policy().isEmpty(),
        draft.frameworkErrors().size(),
        pathways(draft, false),
        pathways(draft, true),
        List.of(
            Link.to("Organisations", draft.builderUrl("agencies")),
            Link.to("Roles", draft.builderUrl("posts")),
            Link.to("Panels and groups", draft.overviewUrl("panels")),
            Link.to("Deadlines", draft.overviewUrl("deadlines")),
            Link.to("Forms", draft.overviewUrl("forms")),
            Link.to("Escalation routes", draft.overviewUrl("escalation")),
            Link.to("Rules and their sources", draft.overviewUrl("sources"))),
        draft.settingLinks(""));
  }

  private static List<Link> pathways(OpenDraft draft, boolean matters) {
    return draft.read().lenientFramework().stream()
        .flatMap(framework -> framework.pathways().stream())
        .filter(review -> review.isMatter() == matters)
        .map(review -> Link.to(review.name(), draft.pathwayUrl(PathwayGraph.path(review))))
        .toList();
  }
}
