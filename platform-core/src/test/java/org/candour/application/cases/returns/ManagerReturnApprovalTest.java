package org.candour.application.cases.returns;

import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refusals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.CaseworkFixture;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Northshire;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The police submit a return, and the policy requires one of their managers to approve it first.
 */
@OnDatabase
@DisplayName("An agency return that needs a manager's approval")
class ManagerReturnApprovalTest {
  private record Fixture(TestStore db, Casework casework, String reference)
      implements CaseworkFixture {
    static Fixture on(TestStore db) {
      PanelFixture panel = PanelFixture.appointed(db);
      panel.appoint("sergeant", "police", "agency", Optional.empty());
      Casework casework =
          new Casework(
              db.store(), TestStore.newCache(Northshire.withReturnApproval()), () -> TestStore.NOW);
      String reference =
          done(casework
                  .cases()
                  .refer(
                      panel.user("officer"), PanelFixture.referral("police"), CommandOptions.now()))
              .reference();
      Fixture asked = new Fixture(db, casework, reference);
      asked.unit(Commands.doStep("request"));
      asked.unit(Commands.nameAgencies("police"));
      for (String person : List.of("officer", "sergeant")) {
        asked.changeAccess(
            "manager",
            reference,
            new AccessCommand.AddRepresentative(new PersonId(person), "police", false));
      }
      done(
          asked.execute(
              "officer",
              new ReturnCommand.SaveReturn(
                  "review-1",
                  "returns",
                  "police",
                  Map.of("note", new Value.Text("Called out twice.")),
                  Map.of())));
      return asked;
    }

    private void unit(CaseCommand command) {
      done(casework.cases().execute(user("manager"), reference, command, CommandOptions.now()));
    }

    Outcome<ReturnLocator> execute(String person, ReturnCommand command) {
      return casework.returns().execute(user(person), reference, command, CommandOptions.now());
    }

    Outcome<ReturnLocator> requestApproval(String person, String manager) {
      return execute(
          person,
          new ReturnCommand.RequestManagerApproval(
              "review-1",
              "returns",
              "police",
              new PersonId(manager),
              Optional.of("return"),
              Map.of("note", 1)));
    }

    Outcome<ReturnLocator> sends(String person) {
      return execute(
          person,
          new ReturnCommand.SendReturn(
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
          .view(user(person), new ReturnLocator(reference, "review-1", "returns", "police"))
          .orElseThrow();
    }

    List<String> workOf(String person) {
      return casework
          .returns()
          .queries()
          .read(user(person), ReturnService::pendingApprovals)
          .orElse(List.of())
          .stream()
          .map(pending -> pending.at().reference() + ": " + pending.status())
          .toList();
    }
  }

  @Test
  void is_sent_once_another_person_in_the_agency_has_approved(TestStore db) {
    Fixture asked = Fixture.on(db);
    assertEquals(
        List.of(
            "“Return what you hold” must be approved by a manager in the agency who did"
                + " not write it."),
        refusals(asked.sends("officer")));
    refusals(asked.requestApproval("officer", "officer"));
    refusals(asked.requestApproval("officer", "nurse"));

    done(asked.requestApproval("officer", "sergeant"));
    assertEquals(List.of(asked.reference() + ": approve a return"), asked.workOf("sergeant"));
    assertEquals(
        List.of(asked.reference() + ": your return is waiting for approval by sergeant"),
        asked.workOf("officer"));
    refusals(asked.sends("officer"));

    done(asked.sends("sergeant"));
    assertEquals("sergeant", asked.seenBy("officer").sent().orElseThrow().by());
    assertEquals(List.of(), asked.workOf("sergeant"));
  }

  @Test
  void is_returned_to_its_author_with_a_comment(TestStore db) {
    Fixture asked = Fixture.on(db);
    done(asked.requestApproval("officer", "sergeant"));
    ReturnCommand back =
        new ReturnCommand.HandBackReturn("review-1", "returns", "police", "Say when.");
    refusals(asked.execute("officer", back));
    done(asked.execute("sergeant", back));
    assertEquals(
        Optional.of("Say when."), asked.seenBy("officer").approval().orElseThrow().handedBack());
    assertEquals(
        List.of(asked.reference() + ": your return needs changes"), asked.workOf("officer"));
    assertEquals(List.of(), asked.workOf("sergeant"));
    refusals(asked.sends("sergeant"));
  }

  @Test
  void cannot_be_approved_unseen(TestStore db) {
    Fixture asked = Fixture.on(db);
    done(asked.requestApproval("officer", "sergeant"));
    done(
        asked.execute(
            "officer",
            new ReturnCommand.SaveReturn(
                "review-1",
                "returns",
                "police",
                Map.of("note", new Value.Text("Never.")),
                Map.of("note", 1))));
    assertInstanceOf(Outcome.Changed.class, asked.sends("sergeant"));
    assertTrue(asked.seenBy("sergeant").sent().isEmpty());
  }
}
