package org.candour.application.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.persistence.TestStore.FILES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.Commands;
import org.candour.application.PanelFixture;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RetentionCommand;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.journal.Redactor;
import org.candour.application.common.store.ReadKind;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.records.erasure.ErasureImpact;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.records.erasure.StoredData;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The return of an agency")
class ReturnsTest {

  /**
   * A case in which the police are asked for a return, represented by an officer and a sergeant.
   */
  private record Fixture(PanelFixture panel, String reference) {
    static Fixture on(TestStore db) {
      PanelFixture panel = PanelFixture.appointed(db);
      panel.appoint("sergeant", "police", "agency", Optional.empty());
      String reference = panel.refer("officer", PanelFixture.referral("police"));
      panel.onCase("manager", reference, Commands.doStep("request"));
      panel.onCase("manager", reference, Commands.nameAgencies("police"));
      Fixture asked = new Fixture(panel, reference);
      asked.joins("officer", true);
      asked.joins("sergeant", false);
      return asked;
    }

    private void joins(String person, boolean contact) {
      panel.changeAccess(
          "manager",
          reference,
          new AccessCommand.AddRepresentative(panel.user(person).person(), "police", contact));
    }

    ErasureImpact preview(ErasureCommand.Erase command) {
      return panel
          .casework()
          .erasure()
          .preview(panel.user("manager"), new ErasureScope.Case(reference), command)
          .orElseThrow();
    }

    Optional<ReturnView> seenBy(String person) {
      return panel.casework().returns().view(panel.user(person), at());
    }

    private ReturnLocator at() {
      return new ReturnLocator(reference, "review-1", "returns", "police");
    }

    Outcome<ReturnLocator> execute(String person, ReturnCommand command) {
      return panel
          .casework()
          .returns()
          .execute(panel.user(person), reference, command, CommandOptions.now());
    }

    Outcome<ReturnLocator> writes(String person, String text, int seen) {
      return execute(
          person,
          new ReturnCommand.SaveReturn(
              "review-1",
              "returns",
              "police",
              Map.of("note", new Value.Text(text)),
              seen == 0 ? Map.of() : Map.of("note", seen)));
    }

    Outcome<ReturnLocator> sends(String person, String answer, Map<String, Integer> seen) {
      Map<String, Value> saved = seenBy(person).orElseThrow().answers();
      return execute(
          person,
          new ReturnCommand.SendReturn(
              "review-1",
              "returns",
              "police",
              Optional.of(answer),
              answer.equals("return") ? saved : Map.of(),
              seen));
    }

    Outcome<ReturnLocator> withdraws(String person) {
      return execute(person, new ReturnCommand.WithdrawReturn("review-1", "returns", "police"));
    }

    List<String> textsFor(String person) {
      return seenBy(person).orElseThrow().answers().values().stream()
          .map(Value::displayText)
          .toList();
    }
  }

  @Test
  void is_drafted_by_several_people_without_loss_and_hidden_from_all_others(TestStore db) {
    Fixture asked = Fixture.on(db);
    done(asked.writes("officer", "Called out twice.", 0));
    assertInstanceOf(Outcome.Changed.class, asked.writes("sergeant", "Never heard of.", 0));
    assertInstanceOf(Outcome.Changed.class, asked.sends("sergeant", "return", Map.of()));
    assertEquals(List.of("Called out twice."), asked.textsFor("officer"));

    assertEquals(List.of("Called out twice."), asked.textsFor("sergeant"));
    done(asked.writes("sergeant", "Called out three times.", 1));
    assertEquals(List.of("Called out three times."), asked.textsFor("officer"));
    assertEquals("sergeant", asked.seenBy("officer").orElseThrow().saved().get(0).by());
    for (String other : List.of("manager", "director", "nurse")) {
      assertTrue(asked.seenBy(other).isEmpty(), other);
      assertInstanceOf(Outcome.NotFound.class, asked.writes(other, "No.", 2), other);
    }
  }

  @Test
  void is_journalled_once_sent_and_becomes_a_draft_again_once_withdrawn(TestStore db) {
    Fixture asked = Fixture.on(db);
    done(asked.writes("officer", "Called out twice.", 0));
    done(asked.sends("sergeant", "return", Map.of("note", 1)));
    ReturnView sent = asked.seenBy("officer").orElseThrow();
    assertEquals(List.of(), sent.saved());
    assertEquals("sergeant", sent.sent().orElseThrow().by());
    assertInstanceOf(Outcome.Refused.class, asked.writes("officer", "More.", 0));

    done(asked.withdraws("officer"));
    assertEquals(List.of("Called out twice."), asked.textsFor("sergeant"));
    assertTrue(asked.seenBy("officer").orElseThrow().sent().isEmpty());
  }

  @Test
  void is_withheld_from_the_panel_once_withdrawn(TestStore db) {
    Fixture asked = Fixture.on(db);
    done(asked.writes("officer", "Called out twice.", 0));
    done(asked.sends("sergeant", "return", Map.of("note", 1)));
    Instant sent = asked.panel().casework().now();
    done(asked.withdraws("officer"));
    for (String person : List.of("officer", "manager", "nurse")) {
      TenantUser user = asked.panel().user(person);
      var cases = asked.panel().casework().cases();
      for (Optional<CaseView> view :
          List.of(cases.view(user, asked.reference()), cases.view(user, asked.reference(), sent))) {
        boolean read =
            view.orElseThrow().history().stream()
                .flatMap(entry -> entry.event().answers().values().stream())
                .anyMatch(value -> value.open().displayText().contains("Called out"));
        assertEquals(!person.equals("nurse"), read, person);
      }
      int found = asked.panel().casework().lists().find(user, "Called out twice", 1).rows().size();
      assertEquals(person.equals("nurse") ? 0 : 1, found, person);
    }
  }

  @Test
  void cannot_be_withdrawn_once_the_decision_makers_have_read_it(TestStore db) {
    Fixture asked = Fixture.on(db);
    done(asked.writes("officer", "Seen twice.", 0));
    done(asked.sends("officer", "return", Map.of("note", 1)));
    assertTrue(
        asked
            .panel()
            .casework()
            .cases()
            .view(asked.panel().user("nurse"), asked.reference(), ReadKind.HISTORY)
            .isPresent());
    assertTrue(asked.seenBy("officer").orElseThrow().sent().orElseThrow().read().isPresent());
    assertInstanceOf(Outcome.Refused.class, asked.withdraws("officer"));
    CaseCommand fromHistory =
        Commands.withdraw(asked.seenBy("officer").orElseThrow().sent().orElseThrow().sequence());
    assertThat(asked.panel().attempt("officer", asked.reference(), fromHistory).toString())
        .contains("the decision-makers read it");
  }

  @Test
  void takes_one_click_if_the_agency_holds_nothing_and_omits_the_draft(TestStore db) {
    Fixture asked = Fixture.on(db);
    done(asked.writes("officer", "Let me see.", 0));
    done(asked.sends("sergeant", "nothing-held", Map.of()));
    ReturnView sent = asked.seenBy("officer").orElseThrow();
    assertEquals("nothing held", sent.sent().orElseThrow().answer());
    assertEquals(1, sent.saved().size());
  }

  private static final ErasureCommand.Erase ERASE_SUMMARY =
      Commands.erase(3, "summary", "The family asked for it.");

  @Test
  void is_kept_as_a_draft_when_another_answer_is_erased(TestStore db) {
    Fixture asked = Fixture.on(db);
    done(asked.writes("officer", "Alex had a fallen tree in the garden.", 0));
    assertThat(asked.preview(ERASE_SUMMARY).draftReturns())
        .isEqualTo(new ErasureImpact.Drafts(0, 0, 1));
    asked.panel().onCase("manager", asked.reference(), ERASE_SUMMARY);
    assertThat(asked.textsFor("officer")).containsExactly("Alex had a fallen tree in the garden.");
  }

  @Test
  void loses_only_the_quoted_text_as_the_preview_says(TestStore db) {
    Fixture asked = Fixture.on(db);
    done(asked.writes("officer", "We were told: a FALL. We visited.", 0));
    assertThat(asked.preview(ERASE_SUMMARY).draftReturns())
        .isEqualTo(new ErasureImpact.Drafts(0, 1, 0));
    asked.panel().onCase("manager", asked.reference(), ERASE_SUMMARY);
    assertThat(asked.textsFor("officer"))
        .containsExactly("We were told: " + Redactor.MARKER + " We visited.");
    assertThat(asked.writes("officer", "We were told: a fall.", 1))
        .as("a form opened before the erasure")
        .isInstanceOf(Outcome.Changed.class);
  }

  @Test
  void loses_a_draft_answer_that_is_a_copy_of_its_erased_return(TestStore db) {
    Fixture asked = Fixture.on(db);
    done(asked.writes("officer", "Alex", 0));
    done(asked.sends("officer", "return", Map.of("note", 1)));
    long sent = asked.seenBy("officer").orElseThrow().sent().orElseThrow().sequence();
    done(asked.withdraws("officer"));
    assertThat(asked.textsFor("officer")).containsExactly("Alex");
    asked
        .panel()
        .onCase("manager", asked.reference(), Commands.erase(sent, "note", "Wrong family."));
    assertThat(asked.textsFor("officer")).containsExactly(Redactor.MARKER);
  }

  @Test
  void is_erased_unseen_by_the_business_unit_with_its_file_unless_on_hold(TestStore db)
      throws IOException {
    Fixture asked = Fixture.on(db);
    done(asked.writes("officer", "About the Quill family.", 0));
    PanelFixture panel = asked.panel();
    AttachmentService files =
        new AttachmentService(db.store(), TestStore.newCache(), panel::now, FILES);
    AttachmentTarget target =
        new AttachmentTarget.InCase(
            asked.reference(),
            Optional.of(new ReviewStepKey("review-1", "returns")),
            Optional.of("police"));
    IncomingFile file =
        new IncomingFile(
            "Quill.txt", new ByteArrayInputStream("A note.".getBytes(StandardCharsets.UTF_8)));
    String fileId =
        done(files.attach(panel.user("officer"), target, file, CommandOptions.now())).id();
    ErasureService erasure = panel.casework().erasure();
    ErasureScope scope = new ErasureScope.Case(asked.reference());
    TenantUser unit = panel.user("manager");

    assertThat(erasure.list(panel.user("officer"), scope)).isEmpty();
    StoredData stored = erasure.list(unit, scope).orElseThrow();
    assertThat(stored.toString()).doesNotContain("Quill");
    Set<String> hidden =
        stored.items().stream()
            .filter(StoredData.Item::hidden)
            .map(StoredData.Item::id)
            .collect(Collectors.toSet());
    assertThat(hidden).hasSize(2);
    ErasureCommand.EraseItems erase = new ErasureCommand.EraseItems(hidden, "Wrong family.");
    assertThat(erasure.erase(panel.user("officer"), scope, erase, CommandOptions.now()))
        .isInstanceOf(Outcome.NotFound.class);

    RetainedRecordId record = new RetainedRecordId.Case(asked.reference());
    done(
        panel
            .casework()
            .retention()
            .execute(
                unit, record, new RetentionCommand.PlaceHold("An inquest."), CommandOptions.now()));
    assertThat(erasure.list(unit, scope).orElseThrow().hold())
        .map(Reason::message)
        .get()
        .asString()
        .contains("under a legal hold");
    ErasureCommand.EraseItems draftOnly =
        new ErasureCommand.EraseItems(Set.of("return.review-1.returns.police"), "Wrong family.");
    assertThat(erasure.erase(unit, scope, draftOnly, CommandOptions.now()))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(asked.textsFor("officer")).containsExactly("About the Quill family.");
    done(
        panel
            .casework()
            .retention()
            .execute(
                unit, record, new RetentionCommand.LiftHold("It is over."), CommandOptions.now()));

    assertThat(done(erasure.erase(unit, scope, erase, CommandOptions.now())).items())
        .extracting(StoredData.Item::id)
        .doesNotContainAnyElementsOf(hidden);
    assertThat(asked.textsFor("officer")).containsExactly(Redactor.MARKER);
    assertThat(files.open(panel.user("officer"), target, fileId)).isEmpty();
  }

  @Test
  void is_due_by_a_day_of_its_own_where_the_agency_was_given_one(TestStore db) {
    Fixture asked = Fixture.on(db);
    StepDeadline before = asked.seenBy("officer").orElseThrow().status().due().get(0);
    CaseCommand earlier =
        new AgencyCommand.AskAgencies(
            "review-1",
            "returns",
            Set.of(),
            Map.of(),
            Optional.of("Look at March first."),
            Map.of("police", before.day().orElseThrow().minusDays(1)));
    Outcome<?> bare = asked.panel().attempt("manager", asked.reference(), earlier);
    assertInstanceOf(Outcome.Refused.class, bare, "a reason is asked for");
    done(
        asked
            .panel()
            .attempt(
                "manager",
                asked.reference(),
                earlier,
                Commands.because("The panel meets that day.")));
    ReturnView after = asked.seenBy("officer").orElseThrow();
    assertEquals(before.day().map(day -> day.minusDays(1)), after.status().due().get(0).day());
    assertTrue(
        after
            .status()
            .due()
            .get(0)
            .message()
            .startsWith(
                "Different deadline for this agency: "
                    + LondonTime.format(before.day().orElseThrow().minusDays(1))));
    assertEquals(Optional.of("Look at March first."), after.text());
  }
}
