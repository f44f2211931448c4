package org.candour.engine.ruling;

import java.util.HashMap;
import java.util.Map;
import org.candour.criteria.Value;
import org.candour.form.Field;
import org.candour.framework.Framework;
import org.candour.journal.Happening;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.StepDone;

/**
 * Extracts the case facts from an entry's answers. A question with the same id as a fact sets that
 * fact.
 */
public final class FactsAnswered {
  private FactsAnswered() {}

  /** Returns the facts by id. Answers that are not valid for the fact's own field are left out. */
  public static Map<String, Value> in(Happening what, Framework framework) {
    Map<String, Value> facts = new HashMap<>();
    if (asks(what)) {
      what.answers()
          .forEach(
              (id, value) -> {
                Field field = framework.facts().get(id);
                if (field != null && field.wrongWith(value).isEmpty()) {
                  facts.put(id, value);
                }
              });
    }
    return facts;
  }

  private static boolean asks(Happening what) {
    return what instanceof ReviewOpened
        || what instanceof StepDone
        || what instanceof DecisionMade
        || what instanceof DisagreementSettled
        || what instanceof EndorsementGiven;
  }
}
