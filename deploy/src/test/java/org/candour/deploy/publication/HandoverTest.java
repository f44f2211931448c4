package org.candour.deploy.publication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.recommend;
import static org.candour.deploy.fixture.Commands.withdrawEntry;
import static org.candour.deploy.publication.PublishingCase.step;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.PackCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.business.UpcomingBusiness;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.protections.RestrictedWords;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("What a case or matter passes to a group")
class HandoverTest {
  private static final String BOARD = "board";
  private static final String TEXT = "The refuge kept no records.";
  private static final LocalDate TODAY = LocalDate.of(2026, 6, 1);
  private static final String STEPS =
      """
      returns: { duty: Return sent, who: each involved agency, rule: NS-G-01, asks: { known: { name: What is known, takes: text } } }
      pass: { duty: Board told, who: manager, rule: NS-G-01, tells: board }
      """;
  private static final String BODY =
      """
      bodies:
        board:
          name: Board
          rule: NS-G-01
          seats: { members: { name: Member, places: 3 } }
          meets in public: { rule: NS-G-01 }
          quorum: not set
          chair: not set
          decides by: not set
      """;

  @AutoClose private static final InstallationFixture installation = InstallationFixture.create();

  private PublishingCase review;
  private PackTarget.OfMeeting pack;

  @Test
  void a_member_reads_it_with_an_entry_in_the_access_log_until_they_have_a_conflict_of_interest() {
    passOn("", "");
    assertThat(accessLog()).doesNotContain("Bea");
    assertThat(review.packs.view(review.user("bea"), pack, 1)).isPresent();
    assertThat(accessLog()).contains("Bea");
    assertThat(readBy("bea")).allMatch(text -> text.contains(TEXT));
    onAccess("mo", new AccessCommand.DeclareConflict(new PersonId("bea"), "A neighbour."));
    assertWithheldFrom("bea");
  }

  @Test
  void words_that_an_agency_restricts_afterwards_are_withheld() {
    passOn("", "");
    review.sendRestricted(TEXT);

    assertWithheldFrom("bea");
    assertThat(readBy("bea")).allMatch(text -> text.contains(RestrictedWords.MARKER));
  }

  @Test
  void erased_text_goes_from_the_agenda_and_the_pack() {
    passOn("", "");
    review.eraseText(review.user("mo"), review.reference, TEXT);
    assertWithheldFrom("bea");
  }

  @Test
  void a_sent_pack_does_not_gain_what_is_passed_on_again() {
    passOn("", "");
    TenantUser manager = review.user("mo");
    done(review.packs.send(manager, pack, new PackCommand.SendPack(Map.of()), NOW));
    List<JournalEntry> history = review.view(manager, review.reference).history();
    review.advance(Duration.ofMinutes(1));

    record(withdrawEntry(history.get(history.size() - 1).sequence()));
    record(recommend("Records must be audited."));
    record(step("pass", Map.of()));

    assertThat(readBy("bea"))
        .extracting(text -> text.contains("Records must be audited."))
        .containsExactly(true, true, false, false);
  }

  @Test
  void it_waits_for_both_blind_steps() {
    passOn(
        """
        first: { duty: First view, who: manager, rule: NS-G-01 }
        second: { duty: Second view, who: director, blind to: first, rule: NS-G-01 }
        """,
        "");
    record(step("first", Map.of()));
    assertWithheldFrom("bea");
    done(review.record("dee", step("second", Map.of()), NOW));
    assertThat(readBy("bea")).allMatch(text -> text.contains(TEXT));
  }

  @Test
  void a_member_who_can_open_the_case_makes_its_declarations_first() {
    passOn(
        "read: { duty: Case read, who: board, rule: NS-G-01 }",
        "access: { rule: NS-G-01, declare first: { secret: { name: I will keep it confidential, rule: NS-G-01 } } }");
    assertWithheldFrom("bea");
    onAccess("bea", new AccessCommand.MakeDeclarations(new PersonId("bea"), Set.of("secret")));
    assertThat(readBy("bea")).allMatch(text -> text.contains(TEXT));
  }

  @Test
  void a_guest_at_the_meeting_does_not_read_it() {
    passOn("", "");
    review.waitDays(1);
    review.atMeeting(
        review.user("mo"),
        BOARD,
        pack.meeting(),
        new AttendanceCommand.Arrive(
            new PersonId("kit"), AttendanceClass.INVITEE, MeetingMode.IN_ROOM, Optional.empty()));
    assertWithheldFrom("kit");
  }

  @Test
  void the_public_agenda_cannot_include_it() {
    passOn("", "");
    TenantUser manager = review.user("mo");
    String item =
        review.casework.business().upcoming(manager, BOARD).orElseThrow().items().get(0).item();
    assertRefused(
        review
            .casework
            .business()
            .execute(
                manager,
                BOARD,
                pack.meeting(),
                new BusinessCommand.ChangeItem(item, "Learning", "", Optional.empty(), true, ""),
                NOW),
        "cannot be taken in public");
    done(review.publicPage.turn(manager, true));
    TenantUser second = review.user("sam");
    done(
        review
            .publications
            .ofMeeting(manager, BOARD, pack.meeting())
            .execute(
                new BusinessCommand.SubmitMeeting(Optional.of(second.person()), "", true), NOW));
    done(
        review
            .publications
            .ofMeeting(second, BOARD, pack.meeting())
            .execute(new BusinessCommand.PublishMeeting(true), NOW));
    assertThat(review.publicPage.site(review.partnership).orElseThrow().releases().toString())
        .contains("Board")
        .doesNotContain(TEXT, review.reference);
  }

  @Test
  void a_report_for_the_public_meets_its_duty_only_when_it_is_published() {
    review =
        new PublishingCase(
            installation,
            "",
            policy ->
                PublishingCase.asMatter(policy)
                    + "period report: { for each: year, year begins: January, document: report, sections: { work: { name: Our work } } }"
                        .indent(4)
                    + BODY
                    + "duties: { annual: { duty: Report published, who: board, opens: appraisal, rule: NS-G-01, at least: 1, in each: year } }"
                        .indent(4));
    review.confirmed("Our year", review.signedOff("A quiet year.", "whole"));
    review.waitDays(7);
    assertThat(annualDuty()).containsExactly("OPEN");
    done(review.publish(false, "https://www.example.org/report"));
    assertThat(annualDuty()).contains("KEPT");
  }

  private List<String> annualDuty() {
    return review
        .casework
        .duties()
        .of(review.user("mo"), BOARD)
        .orElseThrow()
        .obligations("annual")
        .stream()
        .map(owed -> owed.expected().state().name())
        .toList();
  }

  /** Passes a recommendation to tomorrow's meeting, and stores the PDF of its pack. */
  private void passOn(String moreSteps, String moreRules) {
    review =
        new PublishingCase(
            installation, "", policy -> policy + (STEPS + moreSteps).indent(6) + BODY + moreRules);
    review.appoint("bea", new HoldsSeat(BOARD, "members"), TODAY);
    pack =
        new PackTarget.OfMeeting(
            BOARD, review.book(review.user("mo"), BOARD, new OnDate(TODAY.plusDays(1))));
    record(recommend(TEXT));
    record(step("pass", Map.of()));
    done(review.packs.make(review.user("mo"), pack));
    review.packPdfs.run("node", true);
  }

  private void record(CaseCommand command) {
    done(review.record("mo", command, NOW));
  }

  private void onAccess(String person, AccessCommand command) {
    review.onAccess(review.user(person), review.reference, command);
  }

  private String accessLog() {
    return review
        .casework
        .auditTrail()
        .accessLog(review.user("mo"), review.reference, 1)
        .orElseThrow()
        .rows()
        .toString();
  }

  private void assertWithheldFrom(String person) {
    assertThat(readBy(person)).noneMatch(text -> text.contains(TEXT));
  }

  /** Returns the group's page, the meeting, the pack and its PDF. */
  private List<String> readBy(String person) {
    TenantUser user = review.user(person);
    review.packs.requestPdf(user, pack, 1);
    review.packPdfs.run("node", true);
    return List.of(
        review.casework.business().upcoming(user, BOARD).map(UpcomingBusiness::items).toString(),
        review
            .casework
            .business()
            .view(user, BOARD, pack.meeting())
            .map(BusinessView::agenda)
            .toString(),
        review.packs.view(user, pack, 1).map(PackView::parts).toString(),
        review.packs.open(user, pack, 1).map(HandoverTest::textOf).orElse(""));
  }

  private static String textOf(PackService.OpenedPack opened) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try {
      opened.content().writeTo(file);
      try (PDDocument pdf = Loader.loadPDF(file.toByteArray())) {
        return new PDFTextStripper().getText(pdf);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
