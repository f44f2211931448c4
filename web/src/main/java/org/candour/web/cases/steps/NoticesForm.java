package org.candour.web.cases.steps;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.messaging.mail.NoticeView;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** The form that emails or records several notices at once. */
record NoticesForm(
    CaseView view, StepForm.Target target, List<NoticeView> notices, boolean sendsEmail) {
  private static final String EMAIL = "email";
  private static final String TOLD = "told";
  private static final String LATER = "later";

  /** Selects email where it is possible. It never assumes that anyone has been told. */
  FormData initialData() {
    FormData data = FormData.empty();
    for (NoticeView notice : notices) {
      data = data.with(field(notice), canEmail(notice) ? EMAIL : LATER);
    }
    return data;
  }

  FormFlow flow() {
    return FormFlow.of(
            "cases/steps/notices.vm",
            CaseHeader.subpage(view, "Send the notices"),
            form ->
                new NoticesPage(
                    CaseHeader.name(view),
                    url(target.step(), target.act()),
                    caseUrl(),
                    notices.stream().map(this::describe).toList(),
                    ContactPauseWarning.beside(view, notices.stream().map(this::stepOf))))
        .controls(
            notices.stream()
                .map(
                    notice ->
                        Control.choice(
                            field(notice),
                            options(notice),
                            Option::id,
                            "Select what to do about “" + notice.name() + "”"))
                .toList())
        .version(view.tag());
  }

  ProgressCommand.SendNotices command(FormData data) {
    return new ProgressCommand.SendNotices(
        target.review(), chosen(data, EMAIL), chosen(data, TOLD));
  }

  private List<String> chosen(FormData data, String option) {
    return notices.stream()
        .filter(notice -> data.is(field(notice), option))
        .map(NoticeView::step)
        .toList();
  }

  private Step stepOf(NoticeView notice) {
    return view.assessment().stepDefinition(notice.review(), notice.step()).orElseThrow();
  }

  private NoticesPage.Notice describe(NoticeView notice) {
    Step step = stepOf(notice);
    List<String> hint = new ArrayList<>(step.labels().guidance());
    List<String> manual = new ArrayList<>(notice.manualRecipients());
    if (canEmail(notice)) {
      hint.add(NoticePanel.describeEmail(notice));
    } else if (sendsEmail) {
      hint.addAll(NoticePanel.of(notice, "", "").sentences());
    } else {
      manual.addAll(names(notice));
    }
    if (!manual.isEmpty()) {
      hint.add("You need to tell " + Sentence.and(manual) + " yourself.");
    }
    return new NoticesPage.Notice(
        field(notice),
        Link.to(step.taskName(), url(notice.step(), "do")),
        String.join(" ", hint),
        options(notice));
  }

  private List<Option> options(NoticeView notice) {
    List<Option> options = new ArrayList<>();
    if (canEmail(notice)) {
      options.add(new Option(EMAIL, "Email " + Sentence.and(names(notice))));
    }
    options.add(new Option(TOLD, "I have told them today"));
    options.add(new Option(LATER, "Not yet"));
    return options;
  }

  private boolean canEmail(NoticeView notice) {
    return sendsEmail && notice.canBeSent();
  }

  private String caseUrl() {
    return CaseHeader.url(view);
  }

  private String url(String step, String act) {
    return CaseHeader.stepsUrl(caseUrl(), target.review()) + Urls.of(step, act);
  }

  private static List<String> names(NoticeView notice) {
    return notice.to().stream().map(NoticeView.Person::name).toList();
  }

  private static String field(NoticeView notice) {
    return "notice-" + notice.step();
  }

  /** View model of the page on which the notices of one decision are sent together. */
  public record NoticesPage(
      String caseTitle,
      String action,
      String back,
      List<Notice> notices,
      List<ContactPauseWarning> pause) {
    /**
     * One notice, with the ways to deal with it.
     *
     * @param page its task's name, linked to the page of its own step
     */
    public record Notice(String field, Link page, String hint, List<Option> options) {}
  }
}
