package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.messaging.mail.NoticeView;
import org.candour.application.messaging.mail.NoticeView.Person;
import org.candour.application.messaging.mail.NoticeView.Sending;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Offer;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("On the page of a step, a notice")
class NoticePanelTest {
  private static final LocalDate TODAY = LondonTime.dayOf(CasePageFixture.NOW);

  private static final Person ANN = new Person(new PersonId("ann"), "Ann Field");
  private static final Person BEN = new Person(new PersonId("ben"), "Ben Ford");

  private static NoticeView notice(List<String> byHand, Optional<Sending> sending) {
    return new NoticeView(
        "review-1",
        "told",
        "Agencies told",
        "There is an outcome.",
        List.of(ANN),
        List.of(),
        List.of(BEN),
        byHand,
        false,
        false,
        sending,
        Optional.empty());
  }

  private static String page(NoticeView notice) {
    CasePageFixture scenes = CasePageFixture.any();
    CaseView view = scenes.view();
    Offer offer =
        view.assessment().reviews().get(0).offers().stream()
            .filter(otherOffer -> otherOffer.act() == Offer.Act.DO)
            .findFirst()
            .orElseThrow();
    StepForm form =
        StepForm.of(view, new StepForm.Target("review-1", offer.step(), "do"), FormData.empty())
            .orElseThrow();
    return TestPageRenderer.html(
        form.flow(() -> NoticePanel.of(notice, "/notice", "/mail#not-sent"), List::of).show());
  }

  private static final String OTHERS = "We cannot email the following.";

  @Test
  void is_sent_with_one_click_and_names_recipients_to_notify_manually() {
    String html = page(notice(List.of("The National Panel"), Optional.empty()));
    assertThat(html)
        .containsOnlyOnce("class=\"cd-form\"")
        .contains("formaction=\"/notice\"", "Record without sending");
    assertTrue(html.contains("There is an outcome."), html);
    assertTrue(html.indexOf("Ann Field") < html.indexOf(OTHERS), html);
    assertTrue(html.indexOf(OTHERS) < html.indexOf("Ben Ford"), html);
    assertTrue(html.indexOf("Ben Ford") < html.indexOf("The National Panel"), html);
  }

  @Test
  void does_not_ask_to_be_recorded_while_its_emails_are_queued() {
    Sending queued = new Sending(Instant.parse("2026-01-14T09:15:00Z"), List.of(ANN), List.of());
    String html =
        page(RecordCopy.with(notice(List.of(), Optional.of(queued)), "without", List.of()));
    assertTrue(html.contains("This task will be completed for you"), html);
    assertFalse(html.contains("Send the notice"), html);
  }

  @Test
  void has_no_button_while_it_is_on_its_way_or_once_mail_has_done_its_part() {
    Instant since = Instant.parse("2026-01-14T09:15:00Z");
    String failed =
        page(notice(List.of(), Optional.of(new Sending(since, List.of(), List.of(ANN)))));
    assertTrue(failed.contains("It did not reach Ann Field."), failed);
    assertTrue(failed.contains("href=\"/mail#not-sent\""), failed);
    assertFalse(failed.contains("Send the notice"), failed);

    String told =
        page(
            new NoticeView(
                "review-1",
                "told",
                "Agencies told",
                "There is an outcome.",
                List.of(),
                List.of(),
                List.of(BEN),
                List.of(),
                false,
                false,
                Optional.empty(),
                Optional.of(new NoticeView.Notified(new AtInstant(since), List.of(ANN)))));
    assertTrue(told.contains("It was sent to Ann Field by email"), told);
    assertTrue(told.indexOf(OTHERS) < told.indexOf("Ben Ford"), told);
    assertTrue(told.contains(">Record</button>"), told);
    assertFalse(told.contains("Send the notice"), told);
  }

  @Test
  void among_several_starts_as_an_email_and_never_as_told() {
    CaseView view = CasePageFixture.any().view();
    String step = view.assessment().reviews().get(0).steps().get(0).step().id();
    List<NoticeView> notices =
        List.of(RecordCopy.with(notice(List.of(), Optional.empty()), "step", step));
    StepForm.Target target = new StepForm.Target("review-1", step, "notices");
    NoticesForm form = new NoticesForm(view, target, notices, true);
    assertThat(TestPageRenderer.html(form.flow().show(form.initialData())))
        .contains("Email Ann Field", "You need to tell Ben Ford yourself.");
    assertThat(form.command(form.initialData()).emailed()).containsExactly(step);
    NoticesForm withoutEmail = new NoticesForm(view, target, notices, false);
    assertThat(withoutEmail.command(withoutEmail.initialData()))
        .isEqualTo(new ProgressCommand.SendNotices("review-1", List.of(), List.of()));
  }

  @Test
  void says_who_cannot_open_the_case() {
    NoticeView notice = notice(List.of(), Optional.empty());

    assertThat(NoticePanel.describeEmail(notice)).doesNotContain("cannot open");
    assertThat(NoticePanel.describeEmail(RecordCopy.with(notice, "withoutAccess", List.of(ANN))))
        .contains("Ann Field cannot open this case");
  }

  @Test
  void promises_no_reference_to_a_referrer_without_an_account() {
    List<Person> to = List.of(new Person(PersonId.REFERRER, "The referrer"));
    String html =
        page(
            new NoticeView(
                "review-1",
                "told",
                "Told",
                "News.",
                to,
                List.of(),
                List.of(),
                List.of(),
                false,
                false,
                Optional.empty(),
                Optional.empty()));

    assertTrue(html.contains("does not identify the case"), html);
    assertFalse(html.contains("with the case reference"), html);
  }

  @Test
  void keeps_the_answers_once_the_others_have_been_told_and_never_drops_them() {
    FormData reference = FormData.empty().with("answer-panel-reference", "NP-1");

    NoticeSubmission told = submission(reference.with("told", "yes"));
    assertThat(told.errors()).isEmpty();
    assertThat(told.commands()).hasSize(2).last().asString().contains("panel-reference");
    assertThat(submission(reference).errors())
        .extracting(FieldError::control)
        .containsExactly("told");
    assertThat(submission(FormData.empty()).errors()).isEmpty();
    assertThat(submission(FormData.empty()).commands())
        .singleElement()
        .isInstanceOf(ProgressCommand.SendNotice.class);
  }

  @Test
  void is_sent_today_on_behalf_of_its_owner_but_never_in_the_past() {
    FormData reported = FormData.empty().with("basis", "report");

    assertThat(submission(reported.with("happened", TODAY)).errors()).isEmpty();
    assertThat(submission(reported.with("happened", TODAY.minusDays(1))).errors())
        .extracting(FieldError::control)
        .containsExactly("happened");
  }

  private static NoticeSubmission submission(FormData data) {
    CaseView view = CasePageFixture.withStep("mk-together", "national-panel-outcome").view();
    StepForm.Target target =
        new StepForm.Target(ReviewType.OF_CASE, "serious-incident-notification", "do");
    NoticeView notice =
        RecordCopy.with(notice(List.of("The Panel"), Optional.empty()), "goesOutside", true);
    return new NoticeSubmission(
        StepForm.of(view, target, data).orElseThrow(),
        NoticePanel.of(notice, "/notice", ""),
        data,
        TODAY);
  }
}
