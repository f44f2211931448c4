package org.candour.persistence;

import static org.candour.persistence.SaidOfAMeetingLaterTest.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.request.Policies;
import org.candour.casework.returns.ReturnAt;
import org.candour.casework.returns.ReturnView;
import org.candour.casework.returns.WaitingWord;
import org.candour.criteria.Value;
import org.candour.engine.Northshire;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The police submit a return, and the policy requires one of their managers to approve it first.
 */
@OnDatabase
@DisplayName("An agency return that needs a manager's approval")
class ManagersWordTest {
  private record Asked(TestStore db, Casework casework, String reference) {
    static Asked on(TestStore db) {
      Panel panel = Panel.appointed(db);
      panel.appoint("sergeant", "police", "agency", Optional.empty());
      Casework casework =
          new Casework(
              db.store(),
              new Policies(new InventedTexts(Northshire.agreeingFirst())),
              () -> TestStore.NOW);
      Command.Refer referral =
          new Command.Refer(
              "rapid",
              "police",
              Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true)),
              Map.of("summary", new Value.Text("A fall.")));
      String reference =
          done(casework.cases().refer(panel.who("officer"), referral, Terms.now())).reference();
      Asked asked = new Asked(db, casework, reference);
      asked.unit(
          new Command.DoStep("review-1", "request", Optional.empty(), Optional.empty(), Map.of()));
      asked.unit(new Command.NameAgencies("review-1", Set.of("police")));
      for (String person : List.of("officer", "sergeant")) {
        done(
            casework
                .access()
                .on(
                    asked.who("manager"),
                    reference,
                    new Command.TakePart(new PersonId(person), "police", false),
                    Terms.now()));
      }
      done(
          asked.says(
              "officer",
              new Command.SaveReturn(
                  "review-1",
                  "returns",
                  "police",
                  Map.of("note", new Value.Text("Called out twice.")),
                  Map.of())));
      return asked;
    }

    private void unit(Command.OnCase command) {
      done(casework.cases().on(who("manager"), reference, command, Terms.now()));
    }

    Who who(String person) {
      return new Who(db.here(), new PersonId(person));
    }

    Outcome<ReturnAt> says(String person, Command.OnReturn command) {
      return casework.returns().on(who(person), reference, command, Terms.now());
    }

    Outcome<ReturnAt> asks(String person, String manager) {
      return says(
          person,
          new Command.AskForWord(
              "review-1",
              "returns",
              "police",
              new PersonId(manager),
              Optional.of("return"),
              Map.of("note", 1)));
    }

    Outcome<ReturnAt> sends(String person) {
      return says(
          person,
          new Command.SendReturn(
              "review-1",
              "returns",
              "police",
              Optional.of("return"),
              Map.of("note", new Value.Text("Called out twice.")),
              Map.of("note", 1)));
    }

    ReturnView seenBy(String person) {
      return casework
          .returns()
          .view(who(person), new ReturnAt(reference, "review-1", "returns", "police"))
          .orElseThrow();
    }

    List<String> workOf(String person) {
      return casework.returns().words(who(person)).stream().map(WaitingWord::says).toList();
    }
  }

  private static List<String> refusals(Outcome<?> outcome) {
    return ((Outcome.Refused<?>) assertInstanceOf(Outcome.Refused.class, outcome))
        .reasons().stream().map(Reason::says).toList();
  }

  @Test
  void goes_once_somebody_else_of_the_agency_has_agreed(TestStore db) {
    Asked asked = Asked.on(db);
    assertEquals(
        List.of(
            "“Return what you hold” goes only once a manager of the agency, who did not write it,"
                + " has agreed."),
        refusals(asked.sends("officer")));
    refusals(asked.asks("officer", "officer"));
    refusals(asked.asks("officer", "nurse"));

    done(asked.asks("officer", "sergeant"));
    assertEquals(
        List.of(asked.reference() + ": an answer waits for you to agree"),
        asked.workOf("sergeant"));
    assertEquals(
        List.of(asked.reference() + ": your answer waits for sergeant"), asked.workOf("officer"));
    refusals(asked.sends("officer"));

    done(asked.sends("sergeant"));
    assertEquals("sergeant", asked.seenBy("officer").sent().orElseThrow().by());
    assertEquals(List.of(), asked.workOf("sergeant"));
  }

  @Test
  void comes_back_with_a_word_to_whoever_wrote_it(TestStore db) {
    Asked asked = Asked.on(db);
    done(asked.asks("officer", "sergeant"));
    Command.OnReturn back =
        new Command.HandBackReturn("review-1", "returns", "police", "Say when.");
    refusals(asked.says("officer", back));
    done(asked.says("sergeant", back));
    assertEquals(
        Optional.of("Say when."), asked.seenBy("officer").word().orElseThrow().handedBack());
    assertEquals(
        List.of(asked.reference() + ": your answer was handed back to you"),
        asked.workOf("officer"));
    assertEquals(List.of(), asked.workOf("sergeant"));
    refusals(asked.sends("sergeant"));
  }

  @Test
  void is_not_agreed_to_unseen(TestStore db) {
    Asked asked = Asked.on(db);
    done(asked.asks("officer", "sergeant"));
    done(
        asked.says(
            "officer",
            new Command.SaveReturn(
                "review-1",
                "returns",
                "police",
                Map.of("note", new Value.Text("Never.")),
                Map.of("note", 1))));
    assertInstanceOf(Outcome.Changed.class, asked.sends("sergeant"));
    assertTrue(asked.seenBy("sergeant").sent().isEmpty());
  }
}
