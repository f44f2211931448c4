package org.candour.application.common.store.reminders;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.actions.ActionRow;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.tasks.Task;

/**
 * Reads a whole partnership's dated work for reminders, without regard to any reader. Check each
 * recipient against {@link #access}, and never show these rows on a page.
 */
public interface ReminderRepository {
  /**
   * A deadline in a case.
   *
   * @param reviewType the type of its review; empty if the projection does not have it
   */
  record Deadline(String caseId, DueRow row, Optional<String> reviewType) {}

  /** Returns the deadlines of cases, but not targets, in a half-open period, soonest first. */
  List<Deadline> deadlines(PartnershipId partnership, Instant from, Instant before);

  /** Returns the tasks of these kinds that are due before an instant, soonest first. */
  List<OpenTaskItem> tasks(PartnershipId partnership, List<Task.Kind> kinds, Instant before);

  /** Returns the open actions that are due before a day, soonest first. */
  List<ActionRow> actions(PartnershipId partnership, LocalDate before);

  /** Returns the open private tasks that are due before a day, soonest first. */
  List<OwnNoteRow> privateTasks(PartnershipId partnership, LocalDate before);

  /** Returns the parties and exclusions of these cases, by case id, without pending requests. */
  Map<String, CaseAccessProjection> access(PartnershipId partnership, Collection<String> caseIds);
}
