package org.candour.web.cases.questions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.RenderedPages.html;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.because;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.letters.LetterKind;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.criteria.Value;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.SearchOffer;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A school has sent a nil return and the police a full one. The care board still owes its own. */
@Tag("database")
@DisplayName("Giving agencies what they need to search")
@SuppressWarnings("UnnecessaryAssignment") // no container injects the services
class SearchAgainTest {
  private static final TenantUser UNIT = user("kent", "diane-whitlock");
  private static final TenantUser SCHOOL = user("kent", "joanna-reeve");
  private static final String STEP = "agency-summaries";
  private static final String BASIS = "Section 16H of the Children Act 2004";

  @AutoClose private static final DemoFixture demo = DemoFixture.withPeople("kent");

  private final QuestionService service =
      new QuestionService(demo.store, demo.cache, demo.clock, DemoFixture.STORAGE);
  private final String reference = demo.runScript(UNIT.partnership(), "nil-return");

  @BeforeEach
  void letTheSchoolIn() {
    demo.setEmail(UNIT, SCHOOL.person(), "Joanna Reeve", "joanna@example.org");
    demo.onAccess(
        SCHOOL,
        reference,
        new AccessCommand.MakeDeclarations(
            SCHOOL.person(), Set.of("no-conflict", "confidentiality")));
  }

  private void add(String name) {
    demo.onCase(
        UNIT, reference, new FamilyCommand.AddRelative(Map.of("name", new Value.Text(name))));
  }

  private String familyForSchool() {
    return demo.view(SCHOOL, reference).family().toString();
  }

  private Optional<String> letter(TenantUser user, String of, String agency) {
    return demo.casework
        .letters()
        .request(user, new ReturnLocator(of, REVIEW, STEP, agency))
        .map(GeneratedPaper::toString);
  }

  private List<String> offers() {
    return SearchOffer.in(demo.view(UNIT, reference)).stream().map(SearchOffer::text).toList();
  }

  private AskQuestionController form() {
    AskQuestionController form =
        new AskQuestionController() {
          {
            partnership = "kent";
            reference = SearchAgainTest.this.reference;
          }

          @Override
          protected TenantUser user() {
            return UNIT;
          }
        };
    form.service = service;
    return form;
  }

  private String lastQuestionPage(TenantUser user) {
    CaseQuestions questions = service.view(user, reference).orElseThrow();
    AgencyQuestion last = questions.all().get(questions.all().size() - 1);
    return RenderedPages.render(
        "questions/question.vm",
        CaseHeader.subpage(questions.view(), "A question"),
        QuestionPage.of(questions, last, List.of(), true));
  }

  @Test
  void a_new_relative_is_offered_and_shown_only_once_the_unit_asks() {
    assertThat(offers()).isEmpty();
    add("Petra Quill");
    assertThat(service.view(UNIT, reference).orElseThrow().all()).isEmpty();
    assertThat(familyForSchool()).doesNotContain("Petra");
    assertThat(offers())
        .singleElement()
        .asString()
        .contains("Hopfield", "Kent Police", "Petra Quill");
    assertThat(SearchOffer.in(demo.view(SCHOOL, reference))).isEmpty();
    assertThat(html(form().form("", "yes")))
        .contains("Ask agencies to search again", "checked")
        .doesNotContain("value=\"icb\"");

    FormData sent = FormData.empty().with("search", "yes");
    assertThat(
            html(
                form()
                    .ask(sent.with("agencies", "icb").with("agency-question-text", "Look again."))))
        .contains("agencies that have sent a return", "Look again.");
    assertThat(form().ask(sent.with("agencies", "org-1")).getStatus()).isEqualTo(303);

    assertThat(lastQuestionPage(SCHOOL))
        .containsSubsequence(
            "Search your records again",
            "Kyle Brannigan",
            "Petra Quill",
            ">New<",
            "hold any information?")
        .containsOnlyOnce(">New<")
        .doesNotContain("request letter");
    assertThat(lastQuestionPage(UNIT)).contains("/org-1/letter");
    assertThat(offers())
        .singleElement()
        .asString()
        .contains("Kent Police")
        .doesNotContain("Hopfield");
    demo.advance(Duration.ofHours(1));
    assertThat(demo.mail(UNIT.partnership()).toString())
        .contains("Search your records again")
        .doesNotContain("Petra");
    assertThat(
            service.execute(
                SCHOOL,
                reference,
                new QuestionCommand.AskToSearchAgain(
                    Set.of("org-1"), Optional.empty(), Optional.empty()),
                NOW))
        .isInstanceOf(Outcome.Refused.class);
  }

  @Test
  void any_question_after_a_nil_return_shows_the_family_and_what_has_changed() {
    demo.onCase(
        UNIT,
        reference,
        new ReviewCommand.RecordFacts(Map.of("child-name", new Value.Text("Ruben Tolhurst"))),
        because("It was misspelt."));
    add("Petra Quill");
    assertThat(lastQuestionPage(SCHOOL))
        .containsSubsequence("Ruben Tolhurst", "Name changed")
        .doesNotContain("Date of birth changed", "Petra");

    done(
        service.execute(
            UNIT,
            reference,
            new QuestionCommand.AskQuestion(Set.of("org-1"), "And the rest?", demo.clock.today()),
            NOW));

    assertThat(lastQuestionPage(SCHOOL)).containsSubsequence("Petra Quill", ">New<");
  }

  @Test
  void a_second_new_subject_joins_the_request_that_the_first_raised() {
    Map<String, Value> harmed = Map.of("seriously-harmed", new Value.YesNo(true));
    demo.onCase(UNIT, reference, new FamilyCommand.RecordSubject("relative-3", harmed));
    demo.onCase(
        UNIT,
        reference,
        new FamilyCommand.AddRelative(
            Map.of("name", new Value.Text("Otto Quill"), "address", new Value.Text("9 Far Hill"))));
    demo.onCase(UNIT, reference, new FamilyCommand.RecordSubject("relative-4", harmed));
    add("Petra Quill");

    assertThat(service.view(SCHOOL, reference).orElseThrow().all()).hasSize(1);
    assertThat(lastQuestionPage(SCHOOL))
        .containsSubsequence(
            "Otto Quill", ">New<", "9 Far Hill", "Maisie Tolhurst", "Now a subject")
        .doesNotContain("Petra");
  }

  @Test
  void the_letter_is_for_the_unit_alone_and_is_logged() {
    assertThat(letter(SCHOOL, reference, "icb")).isEmpty();
    assertThat(letter(UNIT, reference, "kent-police")).as("it has replied").isEmpty();
    assertThat(letter(UNIT, reference, "probation")).as("it was not asked").isEmpty();
    assertThat(accessLog()).doesNotContain("Request letter");

    assertThat(letter(UNIT, reference, "icb").orElseThrow())
        .contains(
            "Reuben Tolhurst",
            "In the household at the time: Chloe Tolhurst and Maisie Tolhurst",
            "Diane Whitlock")
        .doesNotContain("ambulance", "punched", "bail");
    assertThat(accessLog()).contains("Request letter to NHS Kent and Medway");
    assertThat(
            demo.casework
                .letters()
                .write(UNIT, reference, REVIEW, LetterKind.AGENCY, "icb")
                .orElseThrow()
                .toString())
        .doesNotContain("Tolhurst");
  }

  private String accessLog() {
    return demo.casework.auditTrail().accessLog(UNIT, reference, 1).orElseThrow().rows().toString();
  }

  private static String beforeTheRequest() {
    return demo.runUntil(
        UNIT.partnership(), "Alfie was admitted", line -> line.contains("summaries-requested"));
  }

  private void request(
      String of, String agency, Optional<String> message, Map<String, Value> answers) {
    done(
        demo.casework
            .returnRequests()
            .execute(
                UNIT,
                of,
                new ReturnRequestCommand.RequestReturns(
                    REVIEW,
                    STEP,
                    Set.of(agency),
                    List.of(),
                    Map.of(),
                    Map.of(),
                    message,
                    Optional.empty(),
                    Map.of(),
                    answers,
                    true),
                NOW));
  }

  @Test
  void each_new_request_gives_the_legal_basis_with_or_without_a_message() {
    String fresh = beforeTheRequest();

    request(
        fresh,
        "icb",
        Optional.of("A baby has rib fractures."),
        Map.of("lawful-basis", new Value.Text(BASIS)));
    request(fresh, "probation", Optional.empty(), Map.of());

    assertThat(letter(UNIT, fresh, "icb").orElseThrow())
        .contains("A baby has rib fractures.\n\nLegal basis for this request: " + BASIS);
    assertThat(letter(UNIT, fresh, "probation").orElseThrow())
        .contains(BASIS)
        .doesNotContain("rib fractures");
    demo.advance(Duration.ofHours(1));
    assertThat(demo.mail(UNIT.partnership()).toString()).doesNotContain("rib fractures", BASIS);
  }

  @Test
  void a_legal_basis_that_was_recorded_earlier_goes_only_with_a_new_message() {
    String fresh = beforeTheRequest();
    demo.onCase(UNIT, fresh, new AgencyCommand.NameAgencies(REVIEW, Set.of("icb")));
    demo.onCase(
        UNIT, fresh, doStep("summaries-requested", Map.of("lawful-basis", new Value.Text(BASIS))));
    assertThat(letter(UNIT, fresh, "icb").orElseThrow()).doesNotContain(BASIS);

    demo.onCase(
        UNIT,
        fresh,
        new AgencyCommand.AskAgencies(
            REVIEW, STEP, Set.of("icb"), Map.of(), Optional.of("Look at March."), Map.of()));

    assertThat(letter(UNIT, fresh, "icb").orElseThrow()).contains("Look at March.", BASIS);
  }
}
