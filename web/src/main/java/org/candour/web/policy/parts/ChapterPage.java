package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.PolicySectionActions;
import org.candour.config.prose.PolicyChanges.Changed;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.prose.SearchSynonyms;
import org.candour.config.tree.PolicyPath;
import org.candour.web.common.Link;
import org.candour.web.policy.PolicyPage;
import org.candour.web.policy.PolicyPage.RuleNote;

/**
 * View model of one chapter of the draft, with an edit link for each sentence.
 *
 * @param errors the validation errors that belong to no sentence
 */
public record ChapterPage(
    String title, String chapters, List<SectionView> sections, List<String> errors) {
  public ChapterPage {
    sections = List.copyOf(sections);
    errors = List.copyOf(errors);
  }

  /**
   * One section of the chapter.
   *
   * @param more the URL for editing the whole section; empty if it only groups others
   * @param removal the URL for removing it; empty if it cannot be removed
   * @param adds links to what can be added to it
   */
  public record SectionView(
      String id,
      String title,
      List<ClauseView> clauses,
      String more,
      String removal,
      List<Link> adds) {}

  /** The sentences based on one rule. */
  public record ClauseView(List<SentenceView> sentences, List<RuleNote> rules) {}

  static ChapterPage of(OpenDraft draft, PolicyChapter chapter) {
    SectionMapper writer =
        new SectionMapper(draft, draft.changes(), new ArrayList<>(draft.frameworkErrors()));
    List<SectionView> sections = new ArrayList<>();
    writer.sections(chapter, sections);
    List<String> left =
        writer.frameworkErrors().stream()
            .filter(error -> PolicyPath.of(error.location().path()).isWithin(chapter.at()))
            .map(error -> draft.plainChecks().line(error))
            .toList();
    return new ChapterPage(chapter.title(), draft.chaptersUrl(), sections, left);
  }

  /**
   * Maps the sections, showing each validation error once, at the first sentence that covers its
   * path.
   */
  private record SectionMapper(
      OpenDraft draft, List<Changed> changes, List<FrameworkError> frameworkErrors) {
    void sections(PolicyChapter chapter, List<SectionView> into) {
      into.add(section(chapter));
      chapter.chapters().forEach(policyChapter -> sections(policyChapter, into));
    }

    private SectionView section(PolicyChapter chapter) {
      PolicySectionActions part =
          PolicySectionActions.of(draft.read().text().orElseThrow(), chapter.at());
      return new SectionView(
          chapter.id(),
          chapter.title(),
          chapter.clauses().stream().map(this::clause).toList(),
          part.hasForm() ? draft.sectionUrl(chapter.at(), "") : "",
          part.removable() ? draft.removalUrl(chapter.at()) : "",
          part.adds().stream()
              .map(add -> Link.to("Add " + add.itemName(), draft.addUrl(add.at())))
              .toList());
    }

    private ClauseView clause(PolicyClause clause) {
      List<SentenceView> sentences = new ArrayList<>();
      String topic = "";
      for (PolicyStatement policyStatement : clause.statements()) {
        SentenceView view =
            SentenceView.of(
                draft,
                clause,
                policyStatement,
                policyStatement.topic().equals(topic) ? "" : policyStatement.topic(),
                changes,
                frameworkErrors);
        frameworkErrors.removeIf(
            error -> PolicyPath.of(error.location().path()).isWithin(policyStatement.at()));
        sentences.add(view);
        topic = policyStatement.topic();
      }
      List<RuleNote> rules = new ArrayList<>();
      rules.add(PolicyPage.note(clause.rule()));
      clause.additionalRules().forEach(rule -> rules.add(PolicyPage.note(rule)));
      return new ClauseView(sentences, rules);
    }
  }

  /** Whether the text contains all the search words. */
  static boolean containsAllWords(String text, String wanted) {
    String plain = text.toLowerCase(Locale.UK);
    return List.of(wanted.toLowerCase(Locale.UK).split("\\s+", -1)).stream()
        .allMatch(word -> SearchSynonyms.indexIn(plain, word) >= 0);
  }
}
