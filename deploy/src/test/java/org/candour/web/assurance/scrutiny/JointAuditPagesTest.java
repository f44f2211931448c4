package org.candour.web.assurance.scrutiny;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.candour.deploy.RenderedPages.html;
import static org.candour.deploy.demo.JointAuditFixture.IMRAN;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.scrutiny.JointAuditView;
import org.candour.application.assurance.scrutiny.Section;
import org.candour.application.assurance.scrutiny.Worksheet;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ScrutinyCommand.DecideAgain;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.deploy.api.WordXml;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.demo.JointAuditFixture;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.DownloadResponses;
import org.candour.web.common.ScrutineerMenu;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.reporting.comparison.ComparisonPage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three partnerships have each taken no further action five times. */
@Tag("database")
@DisplayName("The pages of a joint audit")
class JointAuditPagesTest {
  private static final List<String> THREE = List.of("aldermere", "brackwell", "calderbury");
  private static final String NO_ACTION = "outcome-no-further-action";

  private static DemoFixture original;

  private DemoFixture demo;
  private JointAuditFixture fixture;

  @BeforeAll
  static void seed() {
    original = DemoFixture.withPeople();
    List<String> children =
        Stream.of("Edie", "Milo", "Orla", "Rufus", "Jude").map(name -> name + " Okonedo").toList();
    for (String id : THREE) {
      new JointAuditFixture(original)
          .open(id, Sentence.capitalise(id) + " Safeguarding Partnership", children);
    }
  }

  @AfterAll
  static void closeOriginal() {
    original.close();
  }

  @BeforeEach
  void copy() {
    demo = original.copy(THREE.toArray(String[]::new));
    fixture = new JointAuditFixture(demo);
  }

  @AfterEach
  void stop() {
    demo.close();
  }

  @Test
  void begin_from_a_figure_and_keep_what_was_chosen_if_it_is_refused() {
    assertThat(
            rendered(
                "scrutiny/comparison.vm",
                ComparisonPage.of(
                    demo.casework
                        .comparisons()
                        .compare(IMRAN, JointAuditFixture.ALL)
                        .orElseThrow())))
        .containsPattern("figure=" + NO_ACTION + "\">Audit these cases: No further action")
        .containsOnlyOnce("Audit these cases")
        .doesNotContain("figure=late", "See those of");
    String offered = html(choice(IMRAN, NO_ACTION).choose());
    assertThat(offered)
        .containsPattern(inOrder("Aldermere", "100%", "5 of 5", "Brackwell", "cannot be blind"))
        .doesNotContain("Audit blind");
    assertThat(html(choice(IMRAN, "late").choose())).contains("You cannot audit any of these");
    FormData chosen = chosen(offered);

    assertThat(refusal(choice(IMRAN, NO_ACTION).draw(chosen.with("size", "many"))))
        .contains("href=\"#size\"", "value=\"many\"");
    assertThat(refusal(choice(IMRAN, NO_ACTION).draw(chosen.with("partnership", List.of()))))
        .contains("href=\"#partnership\"", "Select at least one partnership");
    assertThat(fixture.joint().view(IMRAN, chosen.text("id"))).isEmpty();

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(location(choice(IMRAN, NO_ACTION).draw(chosen)))
          .startsWith("/scrutiny/joint/" + chosen.text("id"));
    }
    assertThat(fixture.view(chosen.text("id")).total()).isEqualTo(15);
    assertThat(
            rendered(
                "scrutiny/audits.vm",
                ScrutinyAuditListPage.of(
                    demo.casework.scrutinyWorkspaces().workspaces(IMRAN), demo.clock.today())))
        .containsOnlyOnce("In progress in 3 partnerships")
        .doesNotContain("govuk-tag--grey", "govuk-button--secondary")
        .contains(
            "href=\"/scrutiny/joint/" + chosen.text("id") + "\">Audit of “No further action”");
  }

  @Test
  void keep_the_decision_that_was_audited_when_it_is_made_again() {
    String id = draw();
    fixture.view(id).parts().forEach(part -> fixture.complete(part, "agree"));
    JointAuditView.Part part = fixture.view(id).parts().get(0);
    fixture.saveWorksheet(part, 1, "disagree", "The school was not asked.");
    JointAuditController page = audit(IMRAN);
    assertThat(
            location(
                page.saveConclusions(id, seen(page.conclusions(id), id).with("text", "Sound."))))
        .contains(id);
    assertThat(html(page.audit(id))).doesNotContain("Not answered yet");
    assertThat(page.submit(id, seen(page.audit(id), id)).getStatus()).isEqualTo(303);
    assertThat(html(page.audit(id))).containsOnlyOnce("Not answered yet");
    JointAuditView.Row audited = part.rows().get(0);
    String reference = audited.reference().orElseThrow();
    Supplier<Optional<Worksheet>> sheet =
        () -> fixture.audits().worksheet(part.caller().user(), part.audit().reference(), 1);
    Section decision = sheet.get().orElseThrow().findings().get(0);
    TenantUser unit = JointAuditFixture.manager("aldermere");
    long challenge = demo.view(unit, reference).challenges().get(0).challenge().sequence();

    demo.onCase(unit, reference, new DecideAgain(challenge, "We will ask the school."));

    assertThat(html(page.audit(id))).contains("15 of 15 cases", "Answer: Decide again");
    assertThat(fixture.view(id).parts().get(0).rows().get(0).decided())
        .isEqualTo(audited.decided());
    assertThat(sheet.get().orElseThrow().findings())
        .contains(decision)
        .asString()
        .contains("Decide again", "We will ask the school.");

    demo.declareConflict(unit, reference, IMRAN);
    assertThat(sheet.get()).isEmpty();
    assertThat(html(page.audit(id))).contains("14 of 14 cases").doesNotContain("Decide again");
  }

  @Test
  void lead_from_the_worksheets_to_a_submission_that_is_retried_where_it_failed()
      throws IOException {
    String id = draw();
    List<JointAuditView.Part> parts = fixture.view(id).parts();
    JointAuditView.Part second = parts.get(1);
    fixture.complete(parts.get(0), "agree");
    fixture.saveWorksheet(parts.get(0), 2, "partly", "The reasons were brief.");
    fixture.saveWorksheet(parts.get(0), 4, "disagree", "The school was not asked.");
    fixture.complete(parts.get(2), "partly");
    fixture.saveWorksheet(second, 1, "disagree", "The school was not asked.");
    fixture.saveWorksheet(second, 2, "agree", "The reasons were clear.");
    JointAuditController page = audit(IMRAN);

    assertThat(html(page.audit(id)))
        .containsPattern(
            inOrder(
                "Continue with " + second.rows().get(2).reference().orElseThrow(),
                "12 of 15 cases",
                "5 of 5 cases, chosen at random",
                "Agree 3, partly agree 1, disagree 1",
                "2 of 5 audited",
                "You disagree with 2 decisions",
                "3 worksheets left"))
        .doesNotContain("Submit to");
    assertThat(ScrutinyAuditController.below(second.audit(), "Worksheet").toString())
        .contains("/scrutiny/joint/" + id);
    assertThat(refusal(page.submit(id, seen(page.audit(id), id)))).contains("3 worksheets left");

    fixture.complete(second, "agree");
    fixture.saveWorksheet(second, 1, "agree", "Edie Okonedo was not seen.");
    assertThat(html(page.audit(id))).contains("Write your conclusions");
    FormData form = seen(page.conclusions(id), id);
    assertThat(refusal(page.saveConclusions(id, form))).contains("Enter your conclusions");
    assertThat(refusal(page.saveConclusions(id, form.with("text", "Brackwell was slow."))))
        .contains("href=\"#text\"", "Brackwell was slow.</textarea>");
    assertThat(location(page.saveConclusions(id, form.with("text", "Most were sound."))))
        .startsWith("/scrutiny/joint/" + id);
    assertThat(html(page.audit(id))).contains("Submit to 3 boards");
    assertThat(
            rendered(
                "scrutiny/editor.vm", ScrutinyEditorPage.of(fixture.report(second), "conclusions")))
        .contains("Most were sound.", "/scrutiny/joint/" + id + "/conclusions")
        .doesNotContain("Most were sound.</textarea>");

    assertThat(html(page.copies(id)))
        .containsPattern(inOrder("Findings in Aldermere", "Most were sound.", "Findings in Brack"));

    assertThat(refusal(page.submit(id, seen(page.audit(id), id))))
        .contains(
            "submitted to Aldermere Safeguarding Partnership and Calderbury Safeguarding"
                + " Partnership, but not Brackwell Safeguarding Partnership",
            "Submit to 1 board<");
    fixture.saveWorksheet(second, 1, "agree", "The reasons were clear.");
    assertThat(page.submit(id, seen(page.audit(id), id)).getStatus()).isEqualTo(303);
    assertThat(html(page.audit(id)))
        .contains("has been submitted", "The scrutineer raised a challenge")
        .doesNotContain("Submit to");

    TenantUser unit = JointAuditFixture.manager("aldermere");
    String reference = parts.get(0).audit().reference();
    String copy =
        rendered(
            "scrutiny/report.vm",
            ScrutinyReportPage.of(fixture.audits().report(unit, reference).orElseThrow()));
    GeneratedPaper paper = fixture.audits().paper(unit, reference).orElseThrow();
    assertThat(paper.title()).isEqualTo("Audit of “No further action”");
    assertThat(bytes(DownloadResponses.pdf(paper))).startsWith('%', 'P', 'D', 'F');
    assertThat(List.of(copy, WordXml.of(bytes(DownloadResponses.word(paper)))))
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains("Comparison", "agreed with 5 of 10 decisions, partly agreed with 5")
                    .doesNotContain("Brackwell", "Calderbury", "/scrutiny/joint"));
  }

  @Test
  void are_not_found_by_another_scrutineer_or_a_business_unit() {
    String id = draw();
    TenantUser unit = JointAuditFixture.manager("aldermere");
    PersonId colleague = new PersonId("nadia-holt");
    demo.onPeople(unit, new PersonCommand.NamePerson(colleague, "Nadia Holt"));
    demo.onPeople(
        unit,
        InitialAppointment.ofPost(colleague, "Nadia Holt", "council", "independent-scrutineer")
            .toCommand(demo.clock.today()));
    FormData form = seen(audit(IMRAN).conclusions(id), id).with("text", "Not mine.");
    List<Function<JointAuditController, Response>> routes =
        List.of(
            page -> page.audit(id),
            page -> page.copies(id),
            page -> page.conclusions(id),
            page -> page.saveConclusions(id, form),
            page -> page.submit(id, form));

    for (Function<JointAuditController, Response> route : routes) {
      for (PersonId other : List.of(colleague, unit.person())) {
        assertThatThrownBy(() -> route.apply(audit(other))).isInstanceOf(NotFoundException.class);
      }
    }
    assertThat(choice(colleague, NO_ACTION).choose().getStatus()).isEqualTo(200);
    assertThatThrownBy(() -> choice(unit.person(), NO_ACTION).choose())
        .isInstanceOf(NotFoundException.class);
    assertThatThrownBy(() -> choice(unit.person(), NO_ACTION).draw(form))
        .isInstanceOf(NotFoundException.class);
    assertThat(fixture.view(id).conclusions().isEmpty()).isTrue();
  }

  private String draw() {
    FormData chosen = chosen(html(choice(IMRAN, NO_ACTION).choose()));
    assertThat(choice(IMRAN, NO_ACTION).draw(chosen).getStatus()).isEqualTo(303);
    return chosen.text("id");
  }

  private static FormData chosen(String page) {
    return FormData.empty()
        .with("id", hidden(page, "id").orElseThrow())
        .with("size", "5")
        .with("partnership", THREE);
  }

  /** Returns a form with the page's revision, or the current one if the page shows no form. */
  private FormData seen(Response page, String id) {
    return FormData.empty()
        .with(
            "revision",
            hidden(html(page), "revision").orElse(Long.toString(fixture.view(id).revision())));
  }

  private static Optional<String> hidden(String page, String name) {
    return Pattern.compile("name=\"" + name + "\" value=\"([^\"]*)\"")
        .matcher(page)
        .results()
        .map(found -> found.group(1))
        .findFirst();
  }

  private static String rendered(String template, Object view) {
    return html(
        FormFlow.of(template, WorkspaceUrls.page(ScrutineerMenu.AUDITS, "Audits"), form -> view)
            .show());
  }

  private static Pattern inOrder(String... parts) {
    return Pattern.compile(
        Stream.of(parts).map(Pattern::quote).collect(Collectors.joining(".*?")), Pattern.DOTALL);
  }

  private static byte[] bytes(Response download) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ((StreamingOutput) download.getEntity()).write(out);
    return out.toByteArray();
  }

  private static String refusal(Response response) {
    assertThat(response.getStatus()).isEqualTo(422);
    return html(response);
  }

  private static String location(Response response) {
    assertThat(response.getStatus()).isEqualTo(303);
    return response.getHeaderString("Location");
  }

  @SuppressWarnings("UnnecessaryAssignment") // no container injects the services
  private JointChoiceController choice(PersonId person, String figure) {
    JointChoiceController page =
        new JointChoiceController() {
          @Override
          protected PersonId account() {
            return person;
          }

          @Override
          protected Comparison.Choice choice() {
            return JointAuditFixture.ALL;
          }
        };
    page.audits = fixture.joint();
    page.figure = figure;
    return page;
  }

  @SuppressWarnings("UnnecessaryAssignment") // no container injects the services
  private JointAuditController audit(PersonId person) {
    JointAuditController page =
        new JointAuditController() {
          @Override
          protected PersonId account() {
            return person;
          }
        };
    page.audits = fixture.joint();
    return page;
  }
}
