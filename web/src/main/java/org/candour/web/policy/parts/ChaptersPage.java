package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;

/**
 * View model of the draft's chapters and any search results.
 *
 * @param wanted the search text; empty if there is no search
 * @param unreadable whether the draft cannot be parsed and can only be fixed as text
 */
public record ChaptersPage(
    String action,
    String draft,
    String wanted,
    boolean unreadable,
    List<ChapterLine> chapters,
    List<SearchHit> found,
    String another,
    String names) {
  /** A chapter with its counts of changes and errors. */
  public record ChapterLine(String title, String href, String notes) {}

  /** A matching sentence. */
  public record SearchHit(String chapter, String says, String href) {}

  static ChaptersPage of(OpenDraft draft, String wanted) {
    List<PolicyChapter> chapters =
        draft.read().policy().map(policy -> policy.chapters()).orElse(List.of());
    return new ChaptersPage(
        draft.chaptersUrl(),
        draft.url(),
        wanted,
        draft.read().text().isEmpty() || draft.read().policy().isEmpty(),
        chapters.stream().map(chapter -> line(draft, chapter)).toList(),
        wanted.isEmpty() ? List.of() : found(draft, chapters, wanted),
        draft.url() + "/another-review",
        draft.sectionUrl("", ""));
  }

  private static ChapterLine line(OpenDraft draft, PolicyChapter chapter) {
    List<String> ids = ids(chapter);
    long changed =
        draft.changes().stream()
            .filter(otherChanged -> otherChanged.chapters().stream().anyMatch(ids::contains))
            .count();
    long errors =
        draft.frameworkErrors().stream()
            .filter(error -> SentenceView.within(error.place().path(), chapter.at()))
            .count();
    List<String> notes = new ArrayList<>();
    countPhrase(changed, "sentence changed", "sentences changed").ifPresent(notes::add);
    countPhrase(errors, "error", "errors").ifPresent(notes::add);
    return new ChapterLine(
        chapter.title(), draft.chaptersUrl() + "/" + chapter.id(), String.join(", ", notes));
  }

  private static Optional<String> countPhrase(long count, String singular, String several) {
    return count == 0
        ? Optional.empty()
        : Optional.of(count + " " + (count == 1 ? singular : several));
  }

  private static List<String> ids(PolicyChapter chapter) {
    List<String> ids = new ArrayList<>(List.of(chapter.id()));
    chapter.chapters().forEach(policyChapter -> ids.addAll(ids(policyChapter)));
    return ids;
  }

  private static List<SearchHit> found(
      OpenDraft draft, List<PolicyChapter> chapters, String wanted) {
    List<SearchHit> found = new ArrayList<>();
    chapters.forEach(chapter -> found(draft, chapter, wanted, found));
    return found;
  }

  private static void found(
      OpenDraft draft, PolicyChapter chapter, String wanted, List<SearchHit> found) {
    for (PolicyClause clause : chapter.clauses()) {
      for (PolicyStatement policyStatement : clause.statements()) {
        String whole =
            policyStatement.topic() + " " + String.join(" ", policyStatement.lines().toList());
        String about = chapter.title() + " " + whole + " " + clause.rule().says();
        if (ChapterPage.containsAllWords(about, wanted)) {
          found.add(
              new SearchHit(
                  chapter.title(),
                  whole,
                  draft.sectionUrl(policyStatement.at(), clause.rule().id().value())));
        }
      }
    }
    chapter.chapters().forEach(policyChapter -> found(draft, policyChapter, wanted, found));
  }
}
