package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.DecisionCommand;
import org.candour.config.UploadContext;
import org.candour.config.form.ParsedDraft;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.tasks.VisibleTask;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.TaskLinks;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The form for a decision that needs no meeting")
class MemberResponseFormTest {
  private static final String FRAMEWORK =
      """
      partnership: northshire
      name: Northshire
      version: 1
      in force from: 2026-01-01
      changes: First version.
      documents: { Handbook: Northshire Handbook }
      calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
      tags: { business-unit: the business unit }
      agencies:
        council: { name: Council }
        force: { name: Police }
        health: { name: Health }
      posts:
        manager: { name: Manager, agency: council, is: business-unit }
      rules:
        - { rule: NS-G-01, says: The handbook applies., cites: "Handbook, Reviews", level: refuse }
      bodies:
        panel:
          name: Panel
          rule: NS-G-01
          seats: { officer: { name: Officer, agency: force }, nurse: { name: Nurse, agency: health } }
          chair: not set
          quorum: not set
          decides by: not set
      facts:
        serious: { name: It is serious, takes: yes or no }
      reviews:
        review:
          name: Review
          concept: rapid review
          rule: NS-G-01
          referral: { rule: NS-G-01, facts: [serious] }
          steps:
            screen: { decision: Screening, who: panel, without a meeting: yes, options: { ask: Ask, stop: Stop }, if they disagree: not set, rule: NS-G-01 }
      """;

  @Test
  void is_a_members_task_and_sends_only_their_own_response() {
    Framework framework =
        ParsedDraft.of(FRAMEWORK, UploadContext.unknown()).framework().orElseThrow();
    CaseView view =
        CasePageFixture.of(framework, framework.pathway("review").orElseThrow())
            .orElseThrow()
            .seenBy(new PersonId("seat-nurse"));
    StepForm form =
        StepForm.of(
                view,
                new StepForm.Target("review-1", "screen", "decide"),
                FormData.empty().with("option", "ask"))
            .orElseThrow();

    assertThat(view.tasks())
        .filteredOn(VisibleTask::own)
        .map(own -> new TaskLinks(view).url(own.task()))
        .singleElement()
        .asString()
        .endsWith("/screen/decide");
    assertThat(TestPageRenderer.html(form.flow(NoticePanel::none, List::of).show()))
        .contains("Each member responds here");
    assertThat(form.command())
        .isEqualTo(
            new DecisionCommand.AgreeAsMember(
                "review-1",
                "screen",
                DecisionEvent.MemberAgreed.Act.DECIDE,
                "ask",
                Optional.empty(),
                Optional.empty(),
                Map.of()));
  }
}
