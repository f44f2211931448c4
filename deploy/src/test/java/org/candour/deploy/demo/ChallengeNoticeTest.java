package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.JointAuditView;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.deploy.fixture.Commands;
import org.candour.domain.journal.ScrutinyEvent;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Who hears of a challenge and its answer")
class ChallengeNoticeTest {
  private static final TenantUser UNIT = user("kent", "diane-whitlock");
  private static final TenantUser SCRUTINEER = user("kent", "imran-qureshi");
  private static final String SUBJECT = "Your challenge has been answered";

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("kent");

  @Test
  void the_scrutineer_is_emailed_once_without_the_answer() {
    String reference = challenged();

    answer(reference);

    assertThat(mail())
        .singleElement()
        .satisfies(mail -> assertThat(mail.person()).isEqualTo(SCRUTINEER.person()))
        .asString()
        .contains(SUBJECT + " (" + reference + ")", reference + ", scrutiny")
        .doesNotContain("Ada", "Why so late", "The school was closed");
    assertThat(mail()).isEmpty();
    assertThat(cannotTell(reference, true)).isFalse();
    assertThat(cannotTell(reference, false)).as("without a mail server").isTrue();
  }

  @Test
  void a_scrutineer_with_a_conflict_is_not_emailed() {
    String reference = challenged();
    demo.declareConflict(UNIT, reference, SCRUTINEER.person());

    answer(reference);

    assertThat(mail()).isEmpty();
    assertThat(cannotTell(reference, false)).as("no one is asked to tell them").isFalse();
  }

  @Test
  void the_board_is_asked_to_answer_a_disagreement_with_its_own_decision() {
    JointAuditFixture fixture = new JointAuditFixture(demo);
    fixture.open("aldermere", "Aldermere Safeguarding Partnership", List.of("Edie Thackeray"));
    TenantUser unit = JointAuditFixture.manager("aldermere");
    String reference = demo.caseOf(unit, "Edie Thackeray");
    JointAuditView audit =
        done(fixture.draw(fixture.choice(Optional.of("no-further-action")), 1, "aldermere"))
            .audit();
    fixture.complete(audit.parts().get(0), "disagree");
    done(fixture.conclude(audit.id(), "Thresholds are high."));
    done(fixture.submit(audit.id()));
    JointAuditView.Part part = audit.parts().get(0);
    assertThat(
            fixture
                .audits()
                .worksheet(part.caller().user(), part.audit().reference(), 1)
                .orElseThrow()
                .tookPart())
        .as("whether his own challenge counts as taking part")
        .isFalse();
    demo.advance(Duration.ofDays(21));
    String request = ". Answer the scrutineer’s disagreement with the decision:";

    assertThat(boardPaper(unit))
        .containsSubsequence(
            "This paper asks the board to",
            "Waiting 3 weeks",
            request,
            reference,
            "Reviews that are late")
        .doesNotContain("Record the answer", "Quill", "This is for");
    assertThat(demo.casework.boardOverview().view(unit, Optional.empty()).orElseThrow().toString())
        .contains(reference + ": answer the scrutineer’s disagreement with the decision");

    demo.onCase(
        unit,
        reference,
        new ScrutinyCommand.AnswerChallenge(challenge(unit, reference), "It stands."));
    assertThat(boardPaper(unit)).doesNotContain(request);
  }

  private boolean cannotTell(String reference, boolean hasServer) {
    return demo.casework
        .cases()
        .cannotTellOfAnswer(UNIT, reference, challenge(UNIT, reference), hasServer);
  }

  private String boardPaper(TenantUser reader) {
    return done(demo.casework.boardOverview().paperWith(reader, "")).toString();
  }

  private String challenged() {
    demo.setEmail(UNIT, UNIT.person(), "Diane Whitlock", "diane@example.org");
    demo.setEmail(UNIT, SCRUTINEER.person(), "Imran Qureshi", "imran@example.org");
    String reference = demo.refer(UNIT, Commands.kentReferral("Ada Invented")).reference();
    demo.onCase(
        SCRUTINEER,
        reference,
        new ScrutinyCommand.NoteScrutiny(
            ScrutinyEvent.ScrutinyNoted.Note.CHALLENGE, "Why so late?", Optional.empty()));
    assertThat(mail()).isEmpty();
    return reference;
  }

  private void answer(String reference) {
    demo.onCase(
        UNIT,
        reference,
        new ScrutinyCommand.AnswerChallenge(challenge(UNIT, reference), "The school was closed."));
  }

  private long challenge(TenantUser unit, String reference) {
    return demo.view(unit, reference).challenges().get(0).challenge().sequence();
  }

  private List<RenderedMail> mail() {
    demo.advance(Duration.ofMinutes(30));
    return demo.mail(UNIT.partnership()).stream()
        .filter(mail -> mail.toString().contains(SUBJECT))
        .toList();
  }
}
