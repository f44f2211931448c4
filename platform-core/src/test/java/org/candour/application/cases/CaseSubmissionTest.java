package org.candour.application.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.AssessmentCounter;
import org.candour.application.Commands;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.AccessLogRow;
import org.candour.application.common.store.ReadKind;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.StatementRecorder;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A command that is parsed inside its transaction")
class CaseSubmissionTest {
  private static final CaseCommand FACT = Commands.recordFact("abuse", true);
  private static final CaseCommand EXTEND =
      new ProgressCommand.ExtendDeadline(
          "review-1", "returns", "NS-H-03", LocalDate.of(2026, 2, 10), "");

  private static Outcome<CaseSubmission.Receipt> submit(
      RequestedReturnsFixture asked,
      CaseCommand command,
      CommandOptions options,
      boolean wantsCase) {
    CaseSubmission submission =
        new CaseSubmission(
            framework -> new CaseSubmission.Parsed(command, options),
            options.key().isPresent(),
            wantsCase);
    return asked.casework().cases().submit(asked.db().user("ann"), asked.reference(), submission);
  }

  private static List<AccessLogRow> accessLog(RequestedReturnsFixture asked) {
    TestStore db = asked.db();
    return db.get(
        tx ->
            tx.requests()
                .reads(
                    db.here(),
                    tx.cases().byReference(db.here(), asked.reference()).orElseThrow().id(),
                    1));
  }

  @Test
  void takes_one_transaction_one_assessment_and_at_most_ten_statements(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    Runnable record = () -> done(submit(asked, FACT, CommandOptions.now(), false));

    List<String> sent = StatementRecorder.during(record);

    // Each transaction begins by checking the version of the reference data.
    assertThat(sent)
        .hasSizeLessThanOrEqualTo(10)
        .filteredOn(sql -> sql.contains("max(version) from framework"))
        .hasSize(1);
    assertThat(AssessmentCounter.during(record)).isEqualTo(1);
  }

  @Test
  void logs_an_access_only_when_it_returns_the_case(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);

    assertThat(done(submit(asked, FACT, CommandOptions.now(), false)).view()).isEmpty();
    assertThat(accessLog(asked)).isEmpty();
    assertThat(done(submit(asked, FACT, CommandOptions.now(), true)).view()).isPresent();
    assertThat(accessLog(asked)).extracting(AccessLogRow::kind).containsExactly(ReadKind.CASE);
  }

  @Test
  void returns_and_logs_the_case_if_it_has_changed(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);

    Outcome<CaseSubmission.Receipt> outcome =
        submit(asked, EXTEND, CommandOptions.now().withVersionTag("stale"), false);

    assertThat(((Outcome.Changed<CaseSubmission.Receipt>) outcome).current().view()).isPresent();
    assertThat(accessLog(asked)).hasSize(1);
  }

  @Test
  void has_its_refusal_recorded(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);

    List<String> sent =
        StatementRecorder.during(
            () ->
                assertThat(submit(asked, EXTEND, CommandOptions.now(), false))
                    .isInstanceOf(Outcome.Refused.class));

    assertThat(sent).filteredOn(sql -> sql.startsWith("insert into journal_entry")).hasSize(1);
    assertThat(asked.extensions()).isZero();
  }

  @Test
  void is_recorded_once_for_one_key(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    CommandOptions keyed = CommandOptions.now().withKey(Optional.of("the-same-key"));

    Outcome<CaseSubmission.Receipt> first = submit(asked, FACT, keyed, false);

    assertThat(submit(asked, FACT, keyed, false)).isEqualTo(first);
    assertThat(done(first).tag()).isEqualTo(asked.seen().tag());
  }

  @Test
  void is_not_parsed_for_a_user_without_access(TestStore db) {
    RequestedReturnsFixture asked = RequestedReturnsFixture.on(db);
    asked.changeAccess("ann", asked.reference(), Commands.conflict("ben", "A neighbour."));
    CaseService cases = asked.casework().cases();
    CaseSubmission unread =
        new CaseSubmission(
            framework -> {
              throw new AssertionError("parsed");
            },
            false,
            true);

    for (TenantUser user :
        List.of(
            db.user("ben"),
            db.user("stranger"),
            new TenantUser(new PartnershipId("nowhere"), new PersonId("ann")))) {
      assertThat(cases.submit(user, asked.reference(), unread))
          .isInstanceOf(Outcome.NotFound.class);
    }
    assertThat(accessLog(asked)).filteredOn(AccessLogRow::refused).hasSize(2);
  }
}
