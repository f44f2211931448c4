package org.candour.application.common.projection;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.notes.ToDoRepository;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.log.CaseLog;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Projects the open to-dos of a case's log, so that a list need not read the case. */
public record ToDoProjector(CaseFile caseFile, Assessment assessment) {
  public void write(Store.Tx tx, PartnershipId partnership, String caseId) {
    if (caseFile.journal().stream().anyMatch(entry -> entry.event() instanceof LogEvent.ToDoSet)) {
      tx.repository(ToDoRepository.class).replace(partnership, caseId, rows());
    }
  }

  /** Nothing more can be recorded in a case that was erased or opened by mistake. */
  public List<ToDoRepository.ToDoRow> rows() {
    Journal journal = caseFile.journal();
    if (assessment.mistake().isPresent()
        || journal.active(RetentionEvent.RetentionEnded.class).findAny().isPresent()) {
      return List.of();
    }
    return new CaseLog(journal)
        .toDos().stream().filter(toDo -> !toDo.done()).map(this::row).toList();
  }

  private ToDoRepository.ToDoRow row(CaseLog.ToDo toDo) {
    long set = toDo.set().sequence();
    long text =
        caseFile
            .journal()
            .activeEntries(CorrectionEvent.Corrected.class)
            .filter(
                known ->
                    known.event() instanceof CorrectionEvent.Corrected correction
                        && correction.sequence() == set
                        && correction.field().equals(LogEvent.ToDoSet.WHAT))
            .mapToLong(KnownEntry::sequence)
            .max()
            .orElse(set);
    return new ToDoRepository.ToDoRow(
        set,
        text,
        Optional.of(toDo.owner())
            .filter(owner -> AccessEngine.checkAccess(caseFile, assessment, owner).open()),
        toDo.dueOn());
  }
}
