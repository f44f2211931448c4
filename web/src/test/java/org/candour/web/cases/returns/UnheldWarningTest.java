package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.engine.tasks.TaskOwner;
import org.candour.engine.tasks.UnheldWork;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The warning about work that no one can do")
class UnheldWarningTest {
  private final CaseView whole = CasePageFixture.rapidReview().view();

  private static UnheldWork work(String code, String name, UnheldWork.Source source) {
    return new UnheldWork(
        new TaskOwner(code, name),
        false,
        List.of(new UnheldWork.Item(source, "id", "Do the work")));
  }

  private CaseView with(UnheldWork... unheld) {
    return RecordCopy.with(
        whole, "permissions", RecordCopy.with(whole.permissions(), "unheld", List.of(unheld)));
  }

  private static String returnsTab(CaseView view) {
    return TestPageRenderer.page(
        "returns/returns.vm",
        CaseHeader.page(view.caller(), "Returns"),
        new ReturnsPageBuilder(view, Map.of(), Map.of(), true)
            .build(
                Optional.empty(),
                List.of(),
                new CaseQuestions(view, List.of(), false, Map.of()),
                Optional.empty(),
                1));
  }

  @Test
  void heads_a_tab_of_the_case_with_a_link_for_each_owner() {
    assertThat(returnsTab(whole)).doesNotContain("no one to do them");
    assertThat(
            returnsTab(
                with(
                    work("agency:a", "Healthwatch", UnheldWork.Source.ACTION),
                    work("post:b", "the Director", UnheldWork.Source.TASK),
                    work("agency:c", "Mill School", UnheldWork.Source.TASK),
                    work("agency:d", "Oak School", UnheldWork.Source.TASK))))
        .containsOnlyOnce("Tasks with no one to do them")
        .containsSubsequence(
            "Healthwatch has no contact. Waiting: Do the work.",
            "/contact?organisation=a",
            "Director: no one has this role.",
            "2 more agencies or roles",
            "Add a contact for Oak School");
  }

  @Test
  void leads_to_a_form_that_says_whether_the_contact_will_see_the_case() {
    Function<UnheldWork.Source, String> form =
        source ->
            TestPageRenderer.page(
                "returns/contact.vm",
                CaseHeader.subpage(whole, "Add a contact"),
                CaseContactController.view(
                    with(work("agency:hospitals", "The hospitals", source)),
                    "hospitals",
                    "",
                    List.of()));

    assertThat(form.apply(UnheldWork.Source.TASK))
        .contains("Do the work", "part of this case", "contact-address");
    assertThat(form.apply(UnheldWork.Source.ACTION)).doesNotContain("part of this case");
  }
}
