package org.candour.application.publication;

import java.util.List;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.document.inspect.TextBlock;
import org.candour.document.inspect.TextLocation;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.engine.audit.AuditSubject;

/** Searches a short text, which people outside a case will read, for the case's own details. */
public final class NameCheck {
  private NameCheck() {}

  /** Returns the words that match. It looks only for details that the reader can see. */
  public static List<String> matches(CaseView view, String text) {
    return matches(
        CaseIdentifiers.of(view.reference(), view.history(), view.framework().agencies()), text);
  }

  /** Returns the words that match a subject of an audit whose details the reader can see. */
  public static List<String> subjectMatches(CaseView view, String text) {
    CaseIdentifiers subjects = CaseIdentifiers.none();
    for (JournalEntry entry : view.history()) {
      if (entry.what() instanceof AuditEvent.AuditSubjectRecorded recorded) {
        subjects.addAll(
            CaseIdentifiers.of(AuditSubject.of(recorded).number(), List.of(entry), Map.of()));
      }
    }
    return matches(subjects, text);
  }

  /** Returns the reason for refusing a text in which these words matched. */
  public static Reason reason(String field, List<String> found) {
    return Reason.input(
            field,
            "This may identify a person in the case: "
                + Sentence.and(found.stream().map(words -> "“" + words + "”").toList())
                + ".")
        .withRemedy("Remove these words, or confirm that they identify no one.");
  }

  private static List<String> matches(CaseIdentifiers identifiers, String text) {
    return new IdentifierSearch(identifiers)
        .in(TextBlock.of(TextLocation.SUMMARY, text)).stream()
            .map(IdentifierMatch::found)
            .distinct()
            .toList();
  }
}
