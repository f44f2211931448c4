package org.candour.config.mutation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.example.ExampleCase;
import org.candour.config.example.ExampleSuite;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.time.LondonTime;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.meetings.BusinessItem;

/**
 * An attempt to break a rule in a way that the example language cannot express. Each continues an
 * example, and proves its rule if the bundled framework refuses it and a loosened one admits it.
 */
enum Breach {
  EXEMPT_ITEM_TAKEN_IN_PUBLIC("child-referred") {
    @Override
    boolean attempt(ExampleCase at) {
      return at.admitsAtMeeting(
          "csp",
          agenda ->
              new BusinessEvent.ItemChanged(
                  ExampleCase.MEETING,
                  standingItem(agenda, "homicide-reviews"),
                  Optional.empty(),
                  true,
                  answer(BusinessEvent.TITLE)));
    }
  },
  PRIVATE_ITEM_WITHOUT_A_REASON("child-referred") {
    @Override
    boolean attempt(ExampleCase at) {
      return at.admitsAtMeeting(
          "hcp",
          agenda ->
              new BusinessEvent.ItemRaised(
                  Optional.of(ExampleCase.MEETING),
                  "item",
                  Optional.empty(),
                  false,
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  answer(BusinessEvent.TITLE)));
    }
  },
  ACTION_WITHOUT_A_MEASURE("report-signed-off") {
    @Override
    boolean attempt(ExampleCase at) {
      return at.admits(
          new ActionAgreed(
              "action-1",
              at.review("child-rapid-review"),
              Optional.empty(),
              Optional.empty(),
              "tvp",
              Optional.empty(),
              LondonTime.dayOf(at.now()).plusMonths(1),
              answer(ActionAgreed.TEXT)));
    }
  },
  AUDIT_THAT_IGNORES_IMPACT("several-subjects-opened[0]") {
    @Override
    boolean attempt(ExampleCase at) {
      AuditQuestion only = new AuditQuestion("events", "What happened?", AuditQuestion.Kind.OPEN);
      return at.admits(
          new AuditEvent.AuditQuestionsSet(
              at.review("multi-agency-audit"), AuditFields.of(List.of(only), List.<String>of())));
    }
  },
  RECOMMENDATION_THAT_DOES_NOT_SAY_HOW("discussed") {
    @Override
    boolean attempt(ExampleCase at) {
      return at.admits(
          new Recommended(
              "recommendation-1",
              at.review("case-referral"),
              Optional.empty(),
              answer(Recommended.TEXT)));
    }
  };

  private final String example;

  Breach(String example) {
    this.example = example;
  }

  abstract boolean attempt(ExampleCase at);

  /** Whether the framework lets the example be played and the rule then be broken. */
  boolean isAdmitted(ExampleSuite examples, Framework framework) {
    return ExampleCase.after(examples, example, framework).filter(this::attempt).isPresent();
  }

  private static String standingItem(List<BusinessItem> agenda, String id) {
    return agenda.stream()
        .filter(item -> item.standing().map(AgendaItem::id).equals(Optional.of(id)))
        .findFirst()
        .orElseThrow()
        .id();
  }

  private static Map<String, Value> answer(String key) {
    return Map.of(key, new Value.Text("Invented."));
  }
}
