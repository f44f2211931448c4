package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.plain.Chapter;
import org.candour.config.plain.Clause;
import org.candour.config.plain.Statement;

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
    List<Found> found,
    String another,
    String names) {
  /** A chapter with its counts of changes and errors. */
  public record ChapterLine(String title, String href, String notes) {}

  /** A matching sentence. */
  public record Found(String chapter, String says, String href) {}

  static ChaptersPage of(OpenDraft draft, String wanted) {
    List<Chapter> chapters =
        draft.read().policy().map(policy -> policy.chapters()).orElse(List.of());
    return new ChaptersPage(
        draft.chapters(),
        draft.home(),
        wanted,
        draft.read().text().isEmpty() || draft.read().policy().isEmpty(),
        chapters.stream().map(chapter -> line(draft, chapter)).toList(),
        wanted.isEmpty() ? List.of() : found(draft, chapters, wanted),
        draft.home() + "/another-review",
        draft.part("", ""));
  }

  private static ChapterLine line(OpenDraft draft, Chapter chapter) {
    List<String> ids = ids(chapter);
    long changed =
        draft.changes().stream()
            .filter(one -> one.chapters().stream().anyMatch(ids::contains))
            .count();
    long wrong =
        draft.defects().stream()
            .filter(defect -> SentenceView.within(defect.place().path(), chapter.at()))
            .count();
    List<String> notes = new ArrayList<>();
    said(changed, "sentence differs", "sentences differ").ifPresent(notes::add);
    said(wrong, "thing is wrong", "things are wrong").ifPresent(notes::add);
    return new ChapterLine(
        chapter.title(), draft.chapters() + "/" + chapter.id(), String.join(", ", notes));
  }

  private static Optional<String> said(long count, String one, String several) {
    return count == 0 ? Optional.empty() : Optional.of(count + " " + (count == 1 ? one : several));
  }

  private static List<String> ids(Chapter chapter) {
    List<String> ids = new ArrayList<>(List.of(chapter.id()));
    chapter.chapters().forEach(below -> ids.addAll(ids(below)));
    return ids;
  }

  private static List<Found> found(OpenDraft draft, List<Chapter> chapters, String wanted) {
    List<Found> found = new ArrayList<>();
    chapters.forEach(chapter -> found(draft, chapter, wanted, found));
    return found;
  }

  private static void found(OpenDraft draft, Chapter chapter, String wanted, List<Found> found) {
    for (Clause clause : chapter.clauses()) {
      for (Statement one : clause.statements()) {
        String whole = one.topic() + " " + String.join(" ", one.lines().toList());
        String about = chapter.title() + " " + whole + " " + clause.rule().says();
        if (ChapterPage.has(about, wanted)) {
          found.add(
              new Found(chapter.title(), whole, draft.part(one.at(), clause.rule().id().value())));
        }
      }
    }
    chapter.chapters().forEach(below -> found(draft, below, wanted, found));
  }
}
