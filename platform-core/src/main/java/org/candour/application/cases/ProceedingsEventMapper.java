package org.candour.application.cases;

import java.util.HashMap;
import java.util.Map;
import org.candour.application.common.command.ProceedingsCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProceedingsEvent.ProceedingsUpdated;

/** Maps an update on parallel proceedings to its event. */
final class ProceedingsEventMapper {

  private ProceedingsEventMapper() {}

  static JournalEvent eventFor(ProceedingsCommand.UpdateProceedings update) {
    Map<String, Value> answers = new HashMap<>();
    answers.put(ProceedingsUpdated.NAME, new Value.Text(update.title()));
    answers.put(ProceedingsUpdated.POSITION, new Value.Text(update.position()));
    update.contact().ifPresent(who -> answers.put(ProceedingsUpdated.CONTACT, new Value.Text(who)));
    update
        .telephone()
        .ifPresent(number -> answers.put(ProceedingsUpdated.TELEPHONE, new Value.Text(number)));
    return new ProceedingsUpdated(answers);
  }
}
