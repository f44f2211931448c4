package org.candour.web.assurance.scrutiny;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.withdrawEntry;
import static org.candour.deploy.fixture.Values.user;

import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ScrutinyAuditCommand.BeginScrutinyAudit;
import org.candour.application.common.command.ScrutinyAuditCommand.SaveScrutinyReport;
import org.candour.application.common.command.ScrutinyAuditCommand.SaveWorksheet;
import org.candour.application.common.command.ScrutinyAuditCommand.SubmitScrutinyReport;
import org.candour.application.common.command.ScrutinyAuditCommand.TakeScrutinySample;
import org.candour.application.common.command.ScrutinyCommand.AnswerChallenge;
import org.candour.application.common.command.ScrutinyCommand.DecideAgain;
import org.candour.application.common.command.ScrutinyCommand.RecordPanelDisagreement;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Commands;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ManageCasePage;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.challenges.ChallengeAnswerForm;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A disagreement with a decision")
class DisagreementAnswerTest {
  private static final TenantUser UNIT = user("kent", "diane-whitlock");
  private static final TenantUser SCRUTINEER = user("kent", "imran-qureshi");
  private static final String REASONS = "The harm to Yorick Pellam was serious.";
  private static final String LINK = "Record that the national Panel disagrees";

  private DemoFixture demo;
  private String reference = "";

  @AfterEach
  void stop() {
    demo.close();
  }

  @Test
  void of_the_national_panel_is_raised_once_by_kents_own_task() {
    decideInKent();
    assertThat(ManageCasePage.of(view(UNIT)).options().toString()).doesNotContain(LINK);
    assertRefused(
        demo.attempt(UNIT, reference, new RecordPanelDisagreement(REVIEW, REASONS)),
        "has a task for");

    respond("disagrees");
    assertRefused(
        demo.attempt(UNIT, reference, new RecordPanelDisagreement(REVIEW, REASONS)),
        "already recorded");

    assertThat(tasks())
        .singleElement()
        .extracting(Task::name)
        .isEqualTo(
            "Record the answer of the Rapid Review Group to the national Panel’s disagreement with the decision");
    assertThat(demo.casework().late().list(UNIT).orElseThrow().toString())
        .contains(reference, "CHALLENGED");
    assertThat(page(UNIT))
        .contains("Challenge from the national Panel", REASONS, "The decision stands", "-again");
    long challenge = view(UNIT).challenges().get(0).challenge().sequence();
    assertRefused(
        demo.attempt(SCRUTINEER, reference, new DecideAgain(challenge, "Yes.")),
        "Only the person who made");
    assertRefused(
        demo.attempt(UNIT, reference, new DecideAgain(challenge, " ")),
        "Enter the partnership’s response");

    demo.advance(Duration.ofDays(200));
    assertThat(done(demo.casework().boardOverview().paperWith(UNIT, "Noted.")).toString())
        .as("a challenge beside work that has waited longer")
        .contains(
            "The Rapid Review Group has yet to answer the national Panel’s disagreement with the decision (asked on 10 June 2026).")
        .doesNotContain(
            "Record the answer", "Answer the national Panel’s disagreement with the decision:");

    Response answered =
        new ChallengeAnswerForm(demo.casework().cases(), UNIT, reference, false)
            .submit(
                flow(UNIT),
                FormData.empty()
                    .with("answer", challenge + "-again")
                    .with("challenge-" + challenge, "We missed the hospital’s view."),
                confirmation -> {
                  assertThat(confirmation)
                      .as("the Panel is not the scrutineer")
                      .isEqualTo(FlashMessage.DECISION_REOPENED);
                  return Response.noContent().build();
                });

    assertThat(answered.getStatus()).isEqualTo(204);
    assertThat(tasks()).isEmpty();
    assertThat(view(UNIT).assessment().step(REVIEW, "decision").orElseThrow().state())
        .isEqualTo(StepStatus.State.OPEN);
    assertThat(view(UNIT).tasks())
        .map(VisibleTask::task)
        .filteredOn(task -> task.step().equals("decision"))
        .map(task -> task.timing().since())
        .containsExactly(LondonTime.dayOf(DemoFixture.START.plus(Duration.ofDays(200))));
    assertThat(page(SCRUTINEER))
        .contains("<strong>Decide again</strong>", "We missed the hospital");
    assertRefused(
        demo.attempt(UNIT, reference, new AnswerChallenge(challenge, "No.")),
        "already has a response");

    demo.advance(Duration.ofDays(100));
    assertThat(done(demo.casework().boardOverview().paperWith(UNIT, "Noted.")).toString())
        .containsSubsequence("has waited 3 months", "to book the meeting to decide again.")
        .doesNotContain("has yet to answer");
  }

  @Test
  void of_the_national_panel_has_a_link_once_no_task_can_record_it() {
    decideInKent();
    respond("more-information");
    assertThat(tasks()).isEmpty();
    String undecided = demo.refer(UNIT, Commands.kentReferral("Ada Invented")).reference();
    RecordPanelDisagreement disagreement = new RecordPanelDisagreement(REVIEW, REASONS);

    assertThat(ManageCasePage.of(view(UNIT)).options().toString()).contains(LINK);
    assertThat(page(UNIT)).contains(LINK, "name=\"reason\"");
    assertThat(page(SCRUTINEER)).doesNotContain(LINK);
    assertRefused(demo.attempt(UNIT, undecided, disagreement), "has not been told");
    assertRefused(demo.attempt(SCRUTINEER, reference, disagreement), "Only the business unit");
    demo.onCase(UNIT, reference, disagreement);
    assertThat(tasks()).hasSize(1);
    assertThat(page(UNIT)).doesNotContain(LINK).contains(REASONS);
  }

  @Test
  void of_an_audit_needs_reasons_and_is_raised_by_submitting_the_report() {
    decideInKent();
    demo.setEmail(UNIT, UNIT.person(), "Diane Whitlock", "diane@example.org");
    demo.setEmail(UNIT, SCRUTINEER.person(), "Imran Qureshi", "imran@example.org");
    demo.mail(UNIT.partnership());
    ScrutinyAuditService audits = demo.casework().scrutinyAudits();
    String type =
        view(UNIT).framework().matterTypes().stream()
            .filter(each -> ScrutinyRules.reportStep(each).isPresent())
            .findFirst()
            .orElseThrow()
            .id();
    String audit = done(audits.begin(SCRUTINEER, new BeginScrutinyAudit(type), NOW)).reference();
    LocalDate today = LondonTime.dayOf(DemoFixture.START);
    done(
        audits.execute(
            SCRUTINEER,
            audit,
            new TakeScrutinySample(
                new SamplingFrame(today.minusYears(1), today, Optional.empty()), 5, "1", false),
            NOW));
    Map<String, Value> answers = new HashMap<>();
    audits.worksheet(SCRUTINEER, audit, 1).orElseThrow().questions().stream()
        .filter(question -> question.field().kind() == FieldKind.YES_NO)
        .forEach(question -> answers.put(question.field().id(), new Value.YesNo(true)));
    answers.put(ScrutinyRules.VERDICT_ID, new Value.Choice("disagree"));
    assertRefused(
        audits.execute(SCRUTINEER, audit, new SaveWorksheet(1, answers), NOW),
        "Enter your reasons");
    answers.put(ScrutinyRules.REASONS_ID, new Value.Text(REASONS));
    done(audits.execute(SCRUTINEER, audit, new SaveWorksheet(1, answers), NOW));
    long revision =
        done(audits.execute(
                SCRUTINEER,
                audit,
                new SaveScrutinyReport("", "Thresholds are high.", List.of(), 0, false),
                NOW))
            .work()
            .orElseThrow()
            .revision();
    assertThat(tasks()).isEmpty();

    done(audits.execute(SCRUTINEER, audit, new SubmitScrutinyReport(revision), NOW));

    assertThat(tasks()).hasSize(1);
    assertThat(audits.paper(SCRUTINEER, audit).orElseThrow().passages().toString())
        .contains(
            "Decision challenged in " + reference,
            "The Rapid Review Group must answer",
            "The auditor disagreed with the decision in the only case.")
        .doesNotContain("Pellam");
    demo.advance(Duration.ofMinutes(30));
    assertThat(demo.mail(UNIT.partnership()))
        .filteredOn(mail -> mail.person().equals(UNIT.person()))
        .asString()
        .contains("disagreement with the decision")
        .doesNotContain("Pellam");
    long challenge = view(UNIT).challenges().get(0).challenge().sequence();
    assertRefused(demo.attempt(UNIT, reference, withdrawEntry(challenge)), "cannot be corrected");
    assertThat(demo.recordsAbout(UNIT, "Yorick Pellam").toString()).contains(REASONS);

    demo.eraseText(UNIT, reference, "Yorick Pellam");
    assertThat(tasks()).hasSize(1);
    demo.onCase(UNIT, reference, new AnswerChallenge(challenge, "The criteria were not met."));
    assertThat(
            audits
                .view(SCRUTINEER, audit)
                .orElseThrow()
                .work()
                .orElseThrow()
                .cases()
                .get(0)
                .challenge())
        .contains("Answer: The decision stands");
    assertThat(page(SCRUTINEER))
        .contains("<strong>The decision stands</strong>", "The criteria were not met.")
        .doesNotContain("Pellam");
    assertThat(audits.worksheet(SCRUTINEER, audit, 1).orElseThrow().findings().toString())
        .contains("The decision stands", "The criteria were not met.")
        .doesNotContain("Pellam");
  }

  private void decideInKent() {
    demo = DemoFixture.withPeople("kent");
    reference =
        demo.run(
            UNIT.partnership(),
            DemoFixture.scriptWith(
                UNIT.partnership(), "another kind of review and has reported it"));
  }

  private void respond(String view) {
    demo.onCase(
        UNIT,
        reference,
        doStep(
            "panel-responded",
            Map.of(
                "panel-response",
                new Value.Choice(view),
                "panel-feedback",
                new Value.Text(REASONS))));
  }

  private List<Task> tasks() {
    return view(UNIT).tasks().stream()
        .map(VisibleTask::task)
        .filter(Task::answersDisagreement)
        .toList();
  }

  private String page(TenantUser reader) {
    return RenderedPages.html(flow(reader).show());
  }

  private FormFlow flow(TenantUser reader) {
    CaseView view = view(reader);
    return FormFlow.of(
        "scrutiny/notes.vm",
        CaseHeader.subpage(view, "Scrutiny"),
        form -> ScrutinyNotesPage.of(view));
  }

  private CaseView view(TenantUser reader) {
    return demo.view(reader, reference);
  }
}
