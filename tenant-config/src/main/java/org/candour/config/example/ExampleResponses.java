package org.candour.config.example;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.participants.MemberResponses;
import org.candour.engine.validation.Ruling;

/** Gives members' responses to a step that their body takes without a meeting. */
record ExampleResponses(ExampleRun run, ExampleAction action) {
  /**
   * Responds as the person that the action names, or else as each member until the step is taken.
   */
  EngineReply give(Step step, String review, String outcome, Map<String, Value> answers) {
    MemberAgreed.Act act =
        step instanceof Step.Decision ? MemberAgreed.Act.DECIDE : MemberAgreed.Act.ENDORSE;
    MemberAgreed response =
        new MemberAgreed(review, step.id(), act, outcome, Optional.empty(), answers);
    EngineReply reply = EngineReply.empty();
    for (String member : action.by().map(List::of).orElseGet(() -> awaited(step, response))) {
      for (JournalEvent completed :
          MemberResponses.completedBy(
              response, ExamplePeople.person(member), run.caseFile(), run.status())) {
        if (run.submit(action, member, List.of(response, completed))
            instanceof Ruling.Admitted admitted) {
          return EngineReply.of(admitted);
        }
      }
      reply = EngineReply.of(run.submit(action, member, List.of(response)));
    }
    return reply;
  }

  private List<String> awaited(Step step, MemberAgreed response) {
    return MemberResponses.of(run.caseFile(), run.status(), response)
        .map(responses -> responses.awaited().stream().map(PersonId::value).toList())
        .filter(members -> !members.isEmpty())
        .orElseGet(() -> List.of(run.holderOf(step.owner())));
  }
}
