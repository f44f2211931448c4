package org.candour.engine.validation;

import java.util.HashMap;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;

/**
 * Extracts the case facts from an entry's answers. A question with the same id as a fact sets that
 * fact.
 */
public final class FactsAnswered {
  private FactsAnswered() {}

  /** Returns the facts by id. Answers that are not valid for the fact's own field are left out. */
  public static Map<String, Value> in(JournalEvent event, Framework framework) {
    Map<String, Value> facts = new HashMap<>();
    if (hasQuestions(event)) {
      event
          .answers()
          .forEach(
              (id, value) -> {
                Field field = framework.facts().get(id);
                if (field != null && field.validate(value).isEmpty()) {
                  facts.put(id, value);
                }
              });
    }
    return facts;
  }

  private static boolean hasQuestions(JournalEvent event) {
    return event instanceof ReviewOpened
        || event instanceof StepDone
        || event instanceof DecisionMade
        || event instanceof DisagreementSettled
        || event instanceof EndorsementGiven;
  }
}
