package org.candour.application.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.command.Outcome;
import org.candour.application.publication.NameCheck;
import org.candour.application.request.RequestContext;
import org.candour.application.request.RollbackException;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.rule.Reason;

/**
 * Keeps the subjects' details out of an audit's steps, decisions, notes and action plan, whose
 * readers may know the subjects only by number.
 */
public final class SubjectNameCheck {
  private SubjectNameCheck() {}

  /** Rolls back if the added entries identify a subject. */
  public static void check(
      RequestContext request, RequestContext.OpenedCase before, List<JournalEntry> added) {
    if (before.journal().entries().stream()
        .noneMatch(entry -> entry.what() instanceof AuditEvent.AuditSubjectRecorded)) {
      return;
    }
    CaseView view = CaseService.currentView(request, before);
    List<Reason> reasons = new ArrayList<>();
    added.stream()
        .map(JournalEntry::what)
        .filter(SubjectNameCheck::isReadByMembers)
        .flatMap(event -> new TreeMap<>(event.answers()).entrySet().stream())
        .forEach(
            answer -> {
              if (answer.getValue().open() instanceof Value.Text text) {
                List<String> found = NameCheck.subjectMatches(view, text.text());
                if (!found.isEmpty()) {
                  reasons.add(
                      NameCheck.reason(answer.getKey(), found)
                          .withRemedy(
                              "Use the subject’s number, such as “Subject 1”. If you mean someone"
                                  + " else, give their role."));
                }
              }
            });
    if (!reasons.isEmpty()) {
      throw new RollbackException(new Outcome.Refused<>(reasons));
    }
  }

  private static boolean isReadByMembers(JournalEvent event) {
    return event instanceof ProgressEvent
        || event instanceof DecisionEvent
        || event instanceof ActionPlanEvent
        || event instanceof NoteEvent;
  }
}
