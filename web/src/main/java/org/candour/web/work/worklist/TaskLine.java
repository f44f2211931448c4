package org.candour.web.work.worklist;

import java.time.Instant;
import java.util.Optional;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.rule.Plural;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Urls;

/**
 * A task in a short list.
 *
 * @param about the case, body or partnership that it belongs to
 * @param agency the agency that owes it, for a user who acts for several; otherwise empty
 */
public record TaskLine(String name, String href, String about, String agency, DueLabel due) {

  static TaskLine of(ListRows.WorkRow row, Caller caller, Instant now) {
    boolean passed = !now.isBefore(row.dueBefore());
    boolean action =
        row.task().filter(task -> task.kind() == ListRows.Task.Kind.ACTION).isPresent();
    boolean awaitsCheck =
        !row.overdue()
            && row.status().isPresent()
            && (action
                || row.task().filter(task -> task.step().equals(JournalWriter.LOOK)).isPresent());
    return new TaskLine(
        row.stepName(),
        href(row, caller),
        row.reference().isEmpty()
            ? row.title()
            : about(row.task().map(ListRows.Task::subject).orElse(""), row.reference()),
        caller.agencies().size() > 1 && !action ? row.responsiblePartyName() : "",
        awaitsCheck
            ? new DueLabel(row.status().orElseThrow(), "soon")
            : DueLabel.of(row.dueBefore(), passed && !row.overdue(), Optional.empty(), now));
  }

  static TaskLine of(ListRows.OpenTask listed, Caller caller, Instant now) {
    Task task = listed.task();
    boolean own =
        task.owner().agency().filter(caller.agencies()::contains).isPresent()
            && caller.agencies().size() == 1;
    int followers = task.rank().followers();
    return new TaskLine(
        task.name(),
        href(caller, listed.reference(), task),
        about(listed.subject(), listed.reference())
            + (followers == 0 ? "" : ". Then " + Plural.count(followers, "more task")),
        task.owner().agency().isPresent() && !own ? task.owner().name() : "",
        task.dueBefore()
            .map(due -> DueLabel.of(due, task.isTarget(), Optional.empty(), now))
            .orElseGet(() -> DueLabel.waiting(task.timing().since(), now)));
  }

  static String about(String subject, String reference) {
    return subject.isEmpty() ? reference : subject + ", " + reference;
  }

  /** Returns the URL that leads to the page where a task is done. */
  static String href(Caller caller, String reference, Task task) {
    return stepUrl(
        caller, reference, task.review().isEmpty() ? "case" : task.review(), task.step());
  }

  /** Links to the task in its case or, for a recurring task, to its duty or body. */
  static String href(ListRows.WorkRow row, Caller caller) {
    String base = Urls.of("p", caller.user().partnership().value());
    if (row.outside().isPresent()) {
      ListRows.Outside outside = row.outside().get();
      return base
          + outside
              .duty()
              .map(duty -> "/duties#duty-" + duty)
              .orElseGet(() -> Urls.of("bodies", outside.body()));
    }
    String caseUrl = CaseHeader.url(caller, row.reference());
    return row.task()
        .map(
            task ->
                switch (task.kind()) {
                  case STEP ->
                      stepUrl(caller, row.reference(), task.review().orElse("case"), task.step());
                  case ACTION -> caseUrl + Urls.of("actions", ActionView.number(task.step()));
                  case OWN -> caseUrl + "/notes#note-" + task.step();
                })
        .orElse(caseUrl);
  }

  /**
   * An agency contact starts at the request, which says who it is about and who will read the
   * reply.
   */
  private static String stepUrl(Caller caller, String reference, String review, String step) {
    String caseUrl = CaseHeader.url(caller, reference);
    return caller.role() == PrimaryRole.AGENCY_CONTACT
        ? caseUrl
        : caseUrl + Urls.of("task", review, step);
  }
}
