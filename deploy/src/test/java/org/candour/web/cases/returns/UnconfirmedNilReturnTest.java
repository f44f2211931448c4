package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.because;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.ReviewStatus;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A nil return, once who the case is about has changed")
class UnconfirmedNilReturnTest {
  private static final TenantUser UNIT = user("kent", "diane-whitlock");
  private static final TenantUser SCHOOL = user("kent", "joanna-reeve");
  private static final String STEP = "agency-summaries";

  private static final String FOUND = "sent a nil return and then found information";
  private static final String DETAILS = "Three missed appointments";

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

  private void rename(String name) {
    demo.onCase(
        UNIT,
        reference,
        new ReviewCommand.RecordFacts(Map.of("child-name", new Value.Text(name))),
        because("The hospital misspelt it."));
  }

  private List<AgencyQuestion> questions(TenantUser user) {
    return service.view(user, reference).orElseThrow().all();
  }

  private void execute(TenantUser user, QuestionCommand command) {
    done(service.execute(user, reference, command, NOW));
  }

  private Outcome<CaseQuestions> reply(Optional<Boolean> holds, String text, boolean restricted) {
    long id =
        questions(SCHOOL).stream()
            .filter(AgencyQuestion::awaitsReply)
            .findFirst()
            .orElseThrow()
            .id();
    return service.execute(
        SCHOOL,
        reference,
        new QuestionCommand.ReplyToQuestion(
            id, text, List.of(), restricted, Optional.empty(), holds),
        NOW);
  }

  private String onTheTab() {
    CaseView view = demo.view(UNIT, reference);
    ReviewStatus review = view.assessment().reviews().get(0);
    return new ReturnsPageBuilder(view, Map.of(), Map.of(), true)
        .section(review, review.step(STEP).orElseThrow()).rows().stream()
            .filter(row -> row.agency().equals("org-1"))
            .findFirst()
            .orElseThrow()
            .label();
  }

  private String report() {
    return demo.casework.reports().paper(UNIT, reference, REVIEW).orElseThrow().toString();
  }

  private String pack() throws IOException {
    CaseView.MeetingLink meeting = demo.view(UNIT, reference).meetings().get(0);
    PackTarget target = new PackTarget.OfMeeting(meeting.body(), meeting.meeting());
    done(demo.packs.make(UNIT, target));
    demo.packPdfs.run("node", true);
    assertThat(demo.packs.requestPdf(UNIT, target, 1)).isPresent();
    demo.packPdfs.run("node", true);
    ByteArrayOutputStream pdf = new ByteArrayOutputStream();
    demo.packs.open(UNIT, target, 1).orElseThrow().content().writeTo(pdf);
    try (PDDocument document = Loader.loadPDF(pdf.toByteArray())) {
      return new PDFTextStripper().getText(document).replaceAll("\\s+", " ");
    }
  }

  private String mail() {
    demo.advance(Duration.ofHours(1));
    return demo.mail(UNIT.partnership()).toString();
  }

  @Test
  void is_unconfirmed_until_its_agency_answers_no() throws IOException {
    mail();
    rename("Ruben Tolhurst");
    rename("Ruben Tollhurst");

    assertThat(questions(UNIT)).extracting(AgencyQuestion::agency).containsExactly("org-1");
    assertThat(mail())
        .contains("joanna", "Search your records again")
        .doesNotContain("We have corrected", "Ruben");
    assertThat(onTheTab()).isEqualTo("Unconfirmed nil return");
    assertThat(report())
        .contains("The nil return from Hopfield Primary School (fictional) is unconfirmed");
    assertThat(pack())
        .contains("The nil return from Hopfield Primary School (fictional) is unconfirmed");
    assertThat(CaseSubject.of(demo.view(SCHOOL, reference).assessment().facts()).names())
        .contains("Ruben Tollhurst");
    AgencyQuestion question = questions(SCHOOL).get(0);
    assertThat(question.asked().answers()).as("the reason for the correction").isEmpty();

    done(reply(Optional.of(false), "", false));

    assertThat(onTheTab()).isEqualTo("Nil return");
    assertThat(report()).contains("nil return").doesNotContain("unconfirmed", FOUND);
  }

  @Test
  void gives_way_to_the_information_that_its_agency_then_finds() throws IOException {
    rename("Ruben Tolhurst");
    assertThat(reply(Optional.empty(), DETAILS, false)).isInstanceOf(Outcome.Refused.class);
    assertThat(reply(Optional.of(true), " ", false)).isInstanceOf(Outcome.Refused.class);

    done(reply(Optional.of(true), DETAILS, false));

    assertThat(onTheTab()).isEqualTo("Information found later");
    assertThat(report())
        .contains(FOUND, DETAILS)
        .doesNotContain("No information held", "1 nil return", "unconfirmed");
    assertThat(pack())
        .contains(FOUND, DETAILS)
        .doesNotContain("No information held", "1 nil return", "unconfirmed");

    rename("Ruben Tollhurst");
    done(reply(Optional.of(false), "", false));
    assertThat(report()).as("a later No takes nothing back").contains(FOUND, DETAILS);
  }

  @Test
  void gives_way_to_a_restricted_reply_to_any_question_without_quoting_it() {
    execute(
        UNIT,
        new QuestionCommand.AskQuestion(
            Set.of("org-1"),
            "Was he on roll?",
            LondonTime.dayOf(demo.clock.instant()).plusDays(7)));
    assertThat(reply(Optional.empty(), DETAILS, true)).isInstanceOf(Outcome.Refused.class);

    done(reply(Optional.of(true), DETAILS, true));

    assertThat(report()).contains(FOUND).doesNotContain("No information held", DETAILS);
  }

  @Test
  void is_not_confirmed_by_withdrawing_the_question() {
    rename("Ruben Tolhurst");
    execute(UNIT, new QuestionCommand.WithdrawQuestion(questions(UNIT).get(0).id()));

    assertThat(onTheTab()).isEqualTo("Unconfirmed nil return");
  }

  @Test
  void is_asked_about_a_new_subject_with_every_other_return_but_not_about_a_relative() {
    demo.onCase(
        UNIT,
        reference,
        new FamilyCommand.ChangeFamilyMember(
            "relative-3", Map.of("name", new Value.Text("Maisy Tolhurst"))));
    assertThat(questions(UNIT)).isEmpty();

    demo.onCase(
        UNIT,
        reference,
        new FamilyCommand.RecordSubject(
            "relative-3", Map.of("seriously-harmed", new Value.YesNo(true))));

    assertThat(questions(UNIT))
        .extracting(AgencyQuestion::agency)
        .containsExactly("kent-police", "org-1");
    assertThat(questions(SCHOOL).get(0).text().orElseThrow()).startsWith("A person has been added");
    assertThat(onTheTab()).isEqualTo("Unconfirmed nil return");
  }

  @Test
  void is_not_asked_about_once_the_case_has_ended() {
    var passOn = new ReviewCommand.PassOn("Northshire", Optional.empty(), demo.clock.today());
    demo.onCase(UNIT, reference, passOn, because("They lead it."));
    mail();
    demo.onCase(
        UNIT,
        reference,
        new CorrectionCommand.Correct(2, "child-name", new Value.Text("Ruben Tolhurst")),
        because("The hospital misspelt it."));

    assertThat(CaseSubject.of(demo.view(UNIT, reference).assessment().facts()).names())
        .contains("Ruben Tolhurst");
    assertThat(questions(UNIT)).isEmpty();
    assertThat(mail()).doesNotContain("joanna");
  }
}
