package org.candour.web.assurance.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.RenderedPages.TEMPLATES;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.recordFinding;
import static org.candour.deploy.fixture.Values.user;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.LearningLibrary;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.LearningFixture;
import org.candour.domain.journal.LearningEvent;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The learning pages, with Dudley's demo data")
class LearningPagesTest {

  private static final TenantUser MANAGER = user("dudley", "angela-dunn");
  private static final TenantUser SCHOOL = user("dudley", "peter-lowe");

  @AutoClose private static final LearningFixture fixture = new LearningFixture();
  private static final Casework casework = fixture.casework;
  private static String review;
  private static String course;
  private static boolean schoolBeganWithLearning;

  @BeforeAll
  static void start() throws Exception {
    fixture.openWithCases(MANAGER);
    schoolBeganWithLearning = casework.learning().hasAny(SCHOOL);
    review = fixture.caseOf(MANAGER, "Kenneth Bolam");
    assertThat(fixture.demoLearning(MANAGER)).isEmpty();
    course = "COURSE-2026-0001";
  }

  private static String render(String template, Caller caller, Object view) {
    return RenderedPages.render(
        "learning/" + template, Page.of(caller, MenuSection.LEARNING, "Learning"), view);
  }

  private static CaseLearning learning(String reference) {
    return casework.learning().view(MANAGER, reference).orElseThrow();
  }

  private static String tab(String reference) {
    CaseLearning learning = learning(reference);
    return TEMPLATES.render(
        "learning/panel.vm", Map.of("learning", CaseLearningPanel.of(learning)));
  }

  private static LearningRoute form(String reference, String name, String item) {
    CaseLearning learning = learning(reference);
    return LearningRoute.find(
            new LearningTarget(learning, learning.reviews().get(0), name, item),
            casework.learning(),
            false)
        .orElseThrow();
  }

  private static String show(LearningRoute form, FormData data) {
    return RenderedPages.html(form.flow().show(data));
  }

  @Test
  void the_tab_puts_earlier_findings_beside_each_one() {
    assertThat(tab(review))
        .contains(
            "Mental capacity was assumed",
            "Earlier learning: 1 with the same theme",
            "Refusals of care",
            "Shared words: ",
            "3 of 4 replied, 1 more with no contact");
  }

  @Test
  void identical_earlier_findings_are_shown_once() {
    LearningCommand finding = recordFinding("Zebras roamed.", false, "discharge");
    for (String reference : List.of(course, course, course)) {
      fixture.onLearning(MANAGER, reference, finding);
    }
    LearningRoute form = form(review, FindingForm.NAME, "");
    FormData typed = FormData.empty().with("themes", List.of("discharge"));
    typed.fields().putSingle(LearningEvent.FINDING, "Zebras were seen.");
    typed.fields().putSingle("kind", "improve");

    assertThat(show(form, form.nextStage().apply(typed).orElseThrow()))
        .containsOnlyOnce("Zebras roamed.")
        .contains("appear 2 more times");
  }

  @Test
  void a_new_finding_is_shown_earlier_ones_and_its_author_says_whether_it_is_repeated() {
    LearningRoute form = form(review, FindingForm.NAME, "");
    FormData typed = FormData.empty().with("themes", List.of("self-neglect"));
    typed.fields().putSingle(LearningEvent.FINDING, "Hoarding was not seen as a risk.");
    typed.fields().putSingle("kind", "improve");
    assertThat(show(form, typed)).contains("Continue").doesNotContain("Refusals of care");

    FormData next = form.nextStage().apply(typed).orElseThrow();

    assertThat(show(form, next)).contains("Refusals of care", "Save the finding");
    assertThat(form.nextStage().apply(next)).isEmpty();
    assertThat(form.flow().errors(next))
        .asString()
        .contains("Select whether it is new or repeated");
    assertThat(form.command().apply(next.with("repeated", "yes")))
        .isEqualTo(
            new LearningCommand.RecordFinding(
                REVIEW,
                "Hoarding was not seen as a risk.",
                List.of("self-neglect"),
                false,
                true,
                false,
                List.of()));
  }

  @Test
  void the_form_rewords_a_finding_and_keeps_the_rest_of_it() {
    fixture.onLearning(MANAGER, course, recordFinding("Yaks strayd.", false, "discharge"));
    CaseLearning.Entry before = findingAbout("Yaks");
    LearningRoute form = form(course, FindingForm.NAME, before.item().id());
    assertThat(show(form, form.initial())).containsPattern("Yaks strayd.\\s*</textarea>");

    FormData typed = form.initial().with(LearningEvent.FINDING, "Yaks strayed.");
    fixture.onLearning(MANAGER, course, form.command().apply(typed));

    assertThat(findingAbout("Yaks strayed.").item())
        .usingRecursiveComparison()
        .ignoringFields("text")
        .isEqualTo(before.item());
  }

  private static CaseLearning.Entry findingAbout(String words) {
    return learning(course).reviews().get(0).entries().stream()
        .filter(entry -> entry.item().text().contains(words))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void an_unchanged_form_saves_what_was_there() {
    CaseLearning.OfReview before = learning(review).reviews().get(0);
    for (LearningRoute form :
        List.of(
            form(review, FindingForm.NAME, before.entries().get(0).item().id()),
            form(review, EventForms.ARRANGE, before.shared().get(0).id()))) {
      assertThat(show(form, form.initial())).contains(">Change ");
      assertThat(form.flow().ifValid(form.initial(), form.flow()::show).getStatus()).isEqualTo(200);
      CaseLearning.OfReview after =
          fixture
              .onLearning(MANAGER, review, form.command().apply(form.initial()))
              .reviews()
              .get(0);
      assertThat(after.entries().get(0).item()).isEqualTo(before.entries().get(0).item());
      assertThat(after.shared().get(0).event()).isEqualTo(before.shared().get(0).event());
    }
  }

  @Test
  void an_agency_sees_shared_findings_and_its_own_invitation_but_no_case() {
    LearningLibrary.Filter filter =
        new LearningLibrary.Filter("self-neglect", Optional.empty(), "");
    LearningLibrary library = casework.learning().library(SCHOOL, filter, 1).orElseThrow();
    List<SharedLearning> items = casework.sharing().list(SCHOOL).orElseThrow();
    assertThat(
            render(
                "library.vm",
                library.caller(),
                LibraryPage.of(library, filter, casework.boardOverview().themes(SCHOOL))))
        .contains("Refusals of care", "Neglect (priority)")
        .doesNotContain(review);
    assertThat(
            render("shared-list.vm", library.caller(), SharedListPage.of(library.caller(), items)))
        .contains("To do")
        .doesNotContain(review);
    assertThat(render("shared.vm", library.caller(), SharedLearningPage.of(items.get(0))))
        .contains("Name who will attend", "Room 2")
        .doesNotContain(review, "Simon Ledger");
  }

  @Test
  void a_school_has_learning_for_its_menu_only_once_some_is_shared() {
    assertThat(schoolBeganWithLearning).isFalse();
    assertThat(casework.learning().hasAny(SCHOOL)).isTrue();
  }

  @Test
  void a_course_shows_its_totals_and_a_survey_needs_no_sign_in() {
    assertThat(tab(course))
        .contains(
            "7 of 10 replied (70%)",
            "Remind the other 3", "We asked for a joint visit", "Refusals of care");
    assertThat(show(form(course, CourseForms.FINDINGS, ""), FormData.empty()))
        .contains(">Link findings</h2>");
    assertThat(show(form(course, CourseForms.PARTICIPANTS, ""), FormData.empty()))
        .contains(">Add participants</h2>");
    assertThat(show(form(course, CourseForms.SURVEY, "managers"), FormData.empty()))
        .containsPattern("managers[^<]*</h2>");
    String secret =
        fixture
            .onLearning(
                MANAGER,
                course,
                form(course, CourseForms.SURVEY, "participants").command().apply(FormData.empty()))
            .links()
            .get(0)
            .secret()
            .value();

    String page =
        (String)
            SurveyPage.render(
                    casework.surveys().reply("dudley", secret, Map.of()),
                    FormData.empty(),
                    TEMPLATES)
                .getEntity();

    assertThat(page)
        .contains(
            "Self-neglect and mental capacity", "There is a problem", "href=\"#answer-knowledge\"")
        .doesNotContain("<script", course, secret);
  }
}
