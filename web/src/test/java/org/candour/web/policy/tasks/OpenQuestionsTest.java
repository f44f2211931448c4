package org.candour.web.policy.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.candour.application.policy.SetupTaskState;
import org.candour.config.TemplateCatalogue;
import org.candour.config.prose.PlainPolicy;
import org.candour.proof.ByteString;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Page;
import org.candour.web.form.ErrorSummary;
import org.candour.web.policy.tasks.OpenQuestions.Question;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What a new policy leaves to its partnership")
class OpenQuestionsTest {
  private static final PlainPolicy POLICY =
      PlainPolicy.of(TemplateCatalogue.all().get(0).framework());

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
    String html =
        TestPageRenderer.page(
            "policy/tasks.vm",
            Page.plain("Tasks"),
            new SetupTasksPage(
                "/here", "/p/a/policy", List.of(), open, ErrorSummary.of(List.of())));
    assertTrue(html.contains("name=\"at\" value=\"bodies.safeguarding-partners.quorum\""), html);
    assertTrue(html.contains("Leave it not set"), html);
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
}
