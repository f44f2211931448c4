package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.config.pathway.PathwayGraph;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Plural;
import org.candour.web.common.Link;

/**
 * View model of the draft's chapters and any search results.
 *
 * @param query the search text; empty if there is no search
 * @param unreadable whether the draft cannot be parsed and can only be fixed as text
 */
public record ChaptersPage(
    String action,
    String draft,
    String query,
    boolean unreadable,
    List<ChapterLine> chapters,
    List<SearchGroup> found,
    String addReviewUrl,
    String listsUrl,
    List<Link> pathways,
    List<Link> tables,
    List<Link> addLinks) {
  /** A chapter with its counts of changes and errors. */
  public record ChapterLine(String title, String href, String notes) {}

  /** A matching sentence. */
  public record SearchHit(String message, String href) {}

  /**
   * The matches in one step, panel or other section.
   *
   * @param within the title of the chapter that contains it; may be empty
   * @param hits the matching sentences; empty if it is the section's name that matches
   */
  public record SearchGroup(String title, String within, String href, List<SearchHit> hits) {}

  static ChaptersPage of(OpenDraft draft, String query) {
    List<PolicyChapter> chapters =
        draft.read().policy().map(policy -> policy.chapters()).orElse(List.of());
    return new ChaptersPage(
        draft.chaptersUrl(),
        draft.url(),
        query,
        draft.read().text().isEmpty() || draft.read().policy().isEmpty(),
        chapters.stream().map(chapter -> line(draft, chapter)).toList(),
        query.isEmpty() ? List.of() : found(draft, chapters, query),
        draft.url() + "/another-review",
        draft.sectionUrl("", ""),
        draft.read().lenientFramework().stream()
            .flatMap(framework -> framework.pathways().stream())
            .map(review -> Link.to(review.name(), draft.pathwayUrl(PathwayGraph.path(review))))
            .toList(),
        List.of(
            Link.to("All deadlines", draft.overviewUrl("deadlines")),
            Link.to("All panels and groups", draft.overviewUrl("panels")),
            Link.to("All forms", draft.overviewUrl("forms")),
            Link.to("All escalation routes", draft.overviewUrl("escalation"))),
        List.of(
            Link.to("Add a panel or group", draft.builderUrl("bodies")),
            Link.to("Add an escalation route", draft.builderUrl("ladders")),
            Link.to("Add an organisation", draft.addUrl("agencies")),
            Link.to("Add a role", draft.addUrl("posts"))));
  }

  private static ChapterLine line(OpenDraft draft, PolicyChapter chapter) {
    List<String> ids = ids(chapter);
    long changed =
        draft.changes().stream()
            .filter(change -> change.chapters().stream().anyMatch(ids::contains))
            .count();
    long errors =
        draft.frameworkErrors().stream()
            .filter(error -> PolicyPath.of(error.location().path()).isWithin(chapter.at()))
            .count();
    List<String> notes = new ArrayList<>();
    countPhrase(changed, "sentence changed", "sentences changed").ifPresent(notes::add);
    countPhrase(errors, "error", "errors").ifPresent(notes::add);
    return new ChapterLine(
        chapter.title(), draft.chaptersUrl() + "/" + chapter.id(), String.join(", ", notes));
  }

  private static Optional<String> countPhrase(long count, String singular, String plural) {
    return count == 0 ? Optional.empty() : Optional.of(Plural.count(count, singular, plural));
  }

  private static List<String> ids(PolicyChapter chapter) {
    List<String> ids = new ArrayList<>(List.of(chapter.id()));
    chapter.chapters().forEach(policyChapter -> ids.addAll(ids(policyChapter)));
    return ids;
  }

  private static List<SearchGroup> found(
      OpenDraft draft, List<PolicyChapter> chapters, String query) {
    List<SearchGroup> found = new ArrayList<>();
    chapters.forEach(chapter -> search(draft, chapter, "", query, found));
    found.sort(Comparator.comparing(group -> !group.hits().isEmpty()));
    return found;
  }

  private static void search(
      OpenDraft draft,
      PolicyChapter chapter,
      String within,
      String query,
      List<SearchGroup> found) {
    boolean titleMatches = ChapterPage.containsAllWords(chapter.shortTitle(), query);
    List<SearchHit> hits = titleMatches ? List.of() : hits(draft, chapter, query);
    if (titleMatches || !hits.isEmpty()) {
      found.add(new SearchGroup(chapter.title(), within, pageOf(draft, chapter.at()), hits));
    }
    chapter.chapters().forEach(child -> search(draft, child, chapter.title(), query, found));
  }

  private static String pageOf(OpenDraft draft, String at) {
    if (PolicyPath.of(at).isPathway()) {
      return draft.pathwayUrl(at);
    }
    return at.matches("(bodies|ladders|case duties|reviews\\.[^.]+\\.steps)\\.[^.]+")
        ? draft.builderUrl(at)
        : PolicySectionPageFactory.chapterUrl(draft, at);
  }

  private static List<SearchHit> hits(OpenDraft draft, PolicyChapter chapter, String query) {
    List<SearchHit> hits = new ArrayList<>();
    for (PolicyClause clause : chapter.clauses()) {
      for (PolicyStatement statement : clause.statements()) {
        String sentence = statement.topic() + ": " + String.join(" ", statement.lines().toList());
        if (ChapterPage.containsAllWords(
            chapter.title() + " " + sentence + " " + clause.rule().text(), query)) {
          hits.add(
              new SearchHit(
                  sentence, draft.sectionUrl(statement.at(), clause.rule().id().value())));
        }
      }
    }
    List<SearchHit> direct =
        hits.stream()
            .filter(
                hit -> ChapterPage.containsAllWords(chapter.title() + " " + hit.message(), query))
            .toList();
    return direct.isEmpty() ? hits : direct;
  }
}
