package org.candour.engine.validation;

import java.util.HashMap;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.pathway.ReviewType;

/**
 * Extracts the case facts from an entry's answers. A question with the same id as a fact sets that
 * fact.
 */
public final class FactsAnswered {
  private FactsAnswered() {}

  /** Returns the facts by id. Answers that are not valid for the fact's own field are left out. */
  public static Map<String, Value> in(JournalEvent event, Framework framework) {
    Map<String, Value> facts = new HashMap<>();
    if (event instanceof ReviewOpened opened) {
      framework.pathway(opened.type()).ifPresent(type -> facts.putAll(byReferral(type, framework)));
    }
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

  /** Returns the facts that a referral states without asking, because it allows only one answer. */
  public static Map<String, Value> byReferral(ReviewType type, Framework framework) {
    Map<String, Value> facts = new HashMap<>();
    for (PathwayQuestion question : type.referral().questions()) {
      Field field = question.field();
      if (!question.isAsked()
          && field.kind() == FieldKind.YES_NO
          && question.mustBe().size() == 1
          && framework.facts().containsKey(field.id())) {
        facts.put(field.id(), new Value.YesNo(question.mustBe().contains("yes")));
      }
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
