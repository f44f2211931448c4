package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.candour.config.PolicyFixtures;
import org.candour.config.UploadContext;
import org.candour.config.calendar.BankHolidays;
import org.candour.config.form.ParsedDraft;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A policy in which a group decides without a meeting")
class WithoutMeetingPolicyTest {
  private static final String FRAMEWORK =
      PolicyFixtures.HEADER
          + """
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
      examples:
        one:
          name: One member does not decide
          rules: [NS-G-01]
          review: review
          given: [{ refer: review }, { by: panel/nurse, decide: screen, option: ask }]
          then: { steps: { screen: open } }
        split:
          name: Nor do members who differ
          rules: [NS-G-01]
          from: one
          when: { by: panel/officer, decide: screen, option: stop }
          then: { steps: { screen: open } }
        all:
          name: All of them do
          rules: [NS-G-01]
          from: one
          when: { decide: screen, option: ask }
          then: { steps: { screen: met }, says: without a meeting }
      """;

  @Test
  void is_tested_by_examples_of_members_responses() {
    ParsedDraft draft = ParsedDraft.of(FRAMEWORK, UploadContext.unknown());
    assertThat(draft.frameworkErrors()).isEmpty();
    assertThat(
            draft
                .examples()
                .run(draft.framework().orElseThrow(), BankHolidays.of("england-and-wales")))
        .hasSize(3)
        .allSatisfy(result -> assertThat(result.differences()).isEmpty());
  }

  @Test
  void says_so_in_plain_english() {
    assertThat(ParsedDraft.policy(FRAMEWORK).orElseThrow().toString())
        .contains("No meeting is needed.");
  }

  @Test
  void cannot_say_so_of_one_person() {
    assertThat(
            ParsedDraft.of(FRAMEWORK.replace("who: panel", "who: manager"), UploadContext.unknown())
                .frameworkErrors())
        .singleElement()
        .asString()
        .contains("without a meeting");
  }

  @Test
  void first_asks_for_members_if_the_group_has_none() {
    CaseDriver c =
        CaseDriver.of(ParsedDraft.of(FRAMEWORK, UploadContext.unknown()).framework().orElseThrow())
            .post("manager")
            .by("manager")
            .does(
                new ReviewEvent.CaseOpened("NS-2026-0001"),
                new ReviewEvent.ReviewOpened(CaseDriver.REVIEW, "review", "council", Map.of()));
    assertThat(new CaseTasks(c.caseFile(), c.assessment()).all())
        .extracting(Task::kind)
        .containsExactly(Task.Kind.APPOINT_MEMBERS);
  }
}
