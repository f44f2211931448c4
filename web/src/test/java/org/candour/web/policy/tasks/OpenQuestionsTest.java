package org.candour.web.policy.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.CasePageFixture.policy;
import static org.candour.web.CasePageFixture.templateText;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.policy.SetupTaskState;
import org.candour.config.TemplateCatalogue;
import org.candour.config.form.EditablePolicy;
import org.candour.config.prose.PlainPolicy;
import org.candour.domain.framework.Framework;
import org.candour.proof.ByteString;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Page;
import org.candour.web.policy.builder.TemplateDraft;
import org.candour.web.policy.tasks.OpenQuestions.Question;
import org.candour.web.policy.tasks.SetupStep.Status;
import org.candour.web.policy.tasks.SetupTasksController.SetupTasksPage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What a new policy leaves to its partnership")
class OpenQuestionsTest {
  private static final Framework TEMPLATE = policy(TemplateCatalogue.current("children").text());
  private static final PlainPolicy POLICY = PlainPolicy.of(TEMPLATE);

  @Test
  void is_what_is_not_set_and_what_was_assumed() {
    OpenQuestions open = OpenQuestions.of(POLICY, Set.of());
    assertTrue(
        open.notSet().stream()
            .map(Question::about)
            .toList()
            .contains("Safeguarding partners: Quorum"),
        open::toString);
    assertEquals(POLICY.rulesToConfirm().size(), open.readings().size());
    SetupProgress fresh = progress(TEMPLATE, Status.CANNOT_START, Set.of());
    String html =
        TestPageRenderer.page(
            "policy/tasks.vm",
            Page.plain("Tasks"),
            new SetupTasksPage(
                "/here",
                "/p/a/policy",
                fresh.policySteps(),
                fresh.launchSteps(),
                fresh.existingWork(),
                "/refer",
                open));
    assertTrue(html.contains("name=\"at\" value=\"bodies.safeguarding-partners.quorum\""), html);
    assertTrue(html.contains("Leave it not set"), html);
    assertThat(html).contains("href=\"/p/a/referrals\"").doesNotContain("Disagreements", "paste");
    assertTrue(html.contains("You have 7 tasks left"), html);
    assertTrue(html.contains("/people/invite?what=Business"), html);
  }

  private static SetupProgress progress(
      Framework latest, Status approval, Set<ByteString> skipped) {
    return new SetupProgress(
        "/p/a", TEMPLATE, latest, approval, Status.TO_DO, false, false, false, false, skipped);
  }

  @Test
  void a_part_is_completed_when_it_is_changed_or_needs_no_change() {
    Framework renamed =
        policy(
            templateText("children")
                .replace("\nposts:\n", "\nposts:\n  zed: { name: Detective }\n"));

    assertEquals(
        List.of(Status.TO_DO, Status.COMPLETED, Status.COMPLETED, Status.TO_DO),
        progress(renamed, Status.TO_DO, Set.of(SetupProgress.Part.PANELS.hash()))
            .policySteps()
            .stream()
            .map(SetupStep::status)
            .toList());
  }

  @Test
  void an_unchanged_template_needs_no_approval() {
    Set<ByteString> all =
        Stream.of(SetupProgress.Part.values())
            .map(SetupProgress.Part::hash)
            .collect(Collectors.toSet());
    SetupProgress kept = progress(TEMPLATE, Status.CANNOT_START, all);

    assertThat(kept.launchSteps())
        .extracting(SetupStep::status)
        .containsExactly(
            Status.OPTIONAL,
            Status.OPTIONAL,
            Status.NOT_NEEDED,
            Status.TO_DO,
            Status.OPTIONAL,
            Status.TO_DO);
    assertThat(kept.launchSteps()).noneMatch(step -> step.hint().contains("approved"));
    assertThat(kept.existingWork()).noneMatch(step -> step.hint().contains("approved"));
  }

  @Test
  void is_off_the_list_once_reviewed() {
    OpenQuestions open = OpenQuestions.of(POLICY, Set.of());
    Question first = open.notSet().get(0);
    OpenQuestions then = OpenQuestions.of(POLICY, Set.of(first.sentence()));
    assertEquals(open.count() - 1, then.count());
    assertTrue(then.all().noneMatch(first::equals));
  }

  @Test
  void stays_off_the_list_if_it_was_reviewed_in_the_first_release() {
    Set<ByteString> stored =
        Set.of(
            SetupTaskState.sentenceHash(
                "Safeguarding partners: Quorum", "Quorum is not set by this framework."),
            SetupTaskState.sentenceHash(
                "Safeguarding partners: How it decides",
                "How this body decides is not set by this framework."));

    assertThat(OpenQuestions.of(POLICY, stored).notSet())
        .extracting(Question::at)
        .contains("bodies.safeguarding-partners.chair")
        .doesNotContain(
            "bodies.safeguarding-partners.quorum", "bodies.safeguarding-partners.decides by");
  }

  @Test
  void does_not_grow_as_steps_and_panels_are_added() {
    EditablePolicy draft =
        TemplateDraft.withStep(
            Map.of(
                "name",
                "Triage",
                "who",
                "who-new",
                "who-new",
                "Triage Group",
                "who-type",
                "bodies"));

    assertThat(OpenQuestions.of(PlainPolicy.of(draft.framework().orElseThrow()), Set.of()).notSet())
        .isEqualTo(OpenQuestions.of(POLICY, Set.of()).notSet())
        .isNotEmpty()
        .noneMatch(question -> question.about().endsWith("Deadline"));
  }
}
