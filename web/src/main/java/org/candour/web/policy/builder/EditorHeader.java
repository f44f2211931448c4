package org.candour.web.policy.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.config.pathway.PathwayGraph;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Plural;
import org.candour.web.common.Link;
import org.candour.web.policy.parts.OpenDraft;

/**
 * View model of the top of an editor page.
 *
 * @param saved the banner for the change just saved; empty if there is none
 */
public record EditorHeader(String caption, String title, List<Link> tabs, List<Revision> saved) {

  /**
   * A change that can be undone.
   *
   * @param detail what else the same save changed; may be empty
   * @param back the page to return to after undoing it
   */
  public record Revision(
      String title, String detail, boolean undone, String action, String token, String back) {

    /**
     * Describes a revision.
     *
     * @param lines its changes, the most telling first; empty if they could not be worked out
     */
    static Revision of(OpenDraft draft, RevisionRow row, List<String> lines, String pageUrl) {
      boolean undone = row.kind() == RevisionRow.Kind.UNDONE;
      String title =
          Stream.concat(lines.stream(), row.changes().stream().map(ChangedSentence::chapter))
              .findFirst()
              .orElse("Text or examples changed");
      int others = lines.size() - 1;
      return new Revision(
          undone ? "Earlier change undone" : title,
          undone || others < 1 ? "" : "With " + Plural.count(others, "related change"),
          undone,
          draft.url() + "/undo",
          draft.revisionToken(row.revision()),
          draft.returnValue(pageUrl));
    }
  }

  /** Builds the header of a page that does not describe each revision. */
  static EditorHeader of(
      OpenDraft draft, String title, List<Link> tabs, String pageUrl, String saved) {
    return of(draft, title, tabs, pageUrl, saved, revision -> List.of("The change just saved"));
  }

  /**
   * Builds the header.
   *
   * @param saved the number of the revision just saved, from the query; may be empty
   * @param changesIn describes the changes in a revision
   */
  static EditorHeader of(
      OpenDraft draft,
      String title,
      List<Link> tabs,
      String pageUrl,
      String saved,
      IntFunction<List<String>> changesIn) {
    return new EditorHeader(
        "Draft based on version "
            + draft.draft().base()
            + ". Live cases are not affected until it is approved.",
        title,
        tabs.stream()
            .map(tab -> new Link(tab.text(), tab.href(), tab.href().equals(pageUrl)))
            .toList(),
        changes(draft)
            .filter(row -> Integer.toString(row.revision()).equals(saved))
            .map(row -> Revision.of(draft, row, changesIn.apply(row.revision()), pageUrl))
            .toList());
  }

  /** Returns the header with a caption that says where the page's item is, if there is one. */
  EditorHeader under(String place) {
    return place.isEmpty() ? this : new EditorHeader(place, title, tabs, saved);
  }

  /** Returns the revisions that can be undone, oldest first. */
  static Stream<RevisionRow> changes(OpenDraft draft) {
    return draft.draft().revisions().stream()
        .filter(
            row -> row.kind() == RevisionRow.Kind.CHANGED || row.kind() == RevisionRow.Kind.UNDONE);
  }

  /** Returns the tabs of one review type or, if there is none, of the whole policy. */
  static List<Link> tabs(OpenDraft draft, Optional<ReviewType> review) {
    String path = review.map(PathwayGraph::path).orElse("");
    List<Link> tabs = new ArrayList<>();
    review.ifPresent(type -> tabs.add(Link.to("Pathway", draft.pathwayUrl(path))));
    review
        .filter(type -> !type.isOfCase())
        .ifPresent(type -> tabs.add(Link.to("Criteria", draft.builderUrl(path + ".tests"))));
    for (OverviewTable table : OverviewTable.values()) {
      tabs.add(Link.to(table.label(), table.url(draft, path)));
    }
    return tabs;
  }

  /** Returns the review type that contains a document path. */
  static Optional<ReviewType> reviewAt(Framework framework, String path) {
    return framework.pathways().stream()
        .filter(review -> (path + ".").startsWith(PathwayGraph.path(review) + "."))
        .findFirst();
  }
}
