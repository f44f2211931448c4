package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.cases.returns.FormReading;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.cases.returns.ReturnUpload;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.cases.returns.ReturnViewFixture;
import org.candour.application.cases.returns.WordForm;
import org.candour.application.cases.returns.WordFormReader;
import org.candour.application.common.command.Outcome;
import org.candour.document.read.upload.UploadReader;
import org.candour.document.read.visible.VisibleText;
import org.candour.document.worker.FileContent;
import org.candour.document.write.pdf.DocxWriter;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The Word form of a bundled request, and the page that checks it")
class UploadPagesTest {

  private static ReturnView request(CaseView view, StepStatus step) {
    return RecordCopy.with(
        ReturnViewFixture.of(view, step, "police"), "askedQuestions", step.step().askedQuestions());
  }

  /** Returns the first request that asks each kind of question, alone or as a column. */
  static Stream<Named<ReturnView>> requests() {
    Set<List<FieldKind>> seen = new HashSet<>();
    return Stream.concat(CasePageFixture.all(), CasePageFixture.matters())
        .flatMap(
            fixture -> {
              CaseView view = fixture.view();
              return view.assessment().review("review-1").orElseThrow().steps().stream()
                  .filter(
                      step ->
                          step.step() instanceof Step.Obligation
                              && UploadedReturn.isPossible(fixture.type, step.step()))
                  .filter(step -> seen.addAll(kinds(step.step())))
                  .map(step -> Named.of(fixture + " " + step.step().id(), request(view, step)));
            });
  }

  private static Set<List<FieldKind>> kinds(Step step) {
    Set<List<FieldKind>> kinds = new HashSet<>();
    for (PathwayQuestion question : step.askedQuestions()) {
      Field field = question.field();
      kinds.add(List.of(field.kind()));
      field.parts().forEach(part -> kinds.add(List.of(field.kind(), part.field().kind())));
    }
    return kinds;
  }

  private static String example(Field field) {
    return switch (field.kind()) {
      case YES_NO -> "Yes";
      case CHOICE -> field.options().get(0).label();
      case DAY, MOMENT -> "14/1/2026";
      case NUMBER, MONEY -> "12";
      default -> "About " + field.id();
    };
  }

  private static UploadCheckForm filledIn(ReturnView view, Function<Field, String> writer)
      throws IOException {
    WordForm form = WordForm.of(view);
    GeneratedPaper blank = form.paper();
    List<Passage> passages = new ArrayList<>(blank.passages());
    for (Field field : Stream.concat(form.fields().stream(), form.chronology().stream()).toList()) {
      List<String> row =
          new ArrayList<>(
              field.kind() == FieldKind.CHRONOLOGY
                  ? List.of()
                  : List.of(field.parts().isEmpty() ? writer.apply(field) : ""));
      field.parts().forEach(part -> row.add(writer.apply(part.field())));
      passages.replaceAll(
          passage ->
              passage instanceof Passage.Table table && table.name().equals(field.label())
                  ? new Passage.Table(table.name(), table.heads(), List.of(row))
                  : passage);
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    new DocxWriter().write(new GeneratedPaper(blank.title(), blank.marking(), passages), file);
    FileContent content = FileContent.of(file.toByteArray());
    Outcome<FormReading> read =
        new WordFormReader(form, UploadReader.UNOWNED, LondonTime.dayOf(CasePageFixture.NOW))
            .read(content, DocxWriter.TYPE);
    HeldFile held =
        new HeldFile("token", "Return.docx", "hash", AttachedFile.withheld(), true, content);
    return new UploadCheckForm(
        new ReturnUpload(view, held, ((Outcome.Done<FormReading>) read).result()),
        Respondents.NONE,
        false);
  }

  @ParameterizedTest
  @MethodSource("requests")
  void carries_every_answer_from_the_file_to_the_command(ReturnView view) throws IOException {
    UploadCheckForm check = filledIn(view, UploadPagesTest::example);
    FormReading reading = check.upload().reading();

    assertThat(reading.unplaced()).isEmpty();
    assertThat(reading.answers()).allMatch(answer -> answer.remarks().isEmpty());
    assertThat(check.upload().warnings()).isEmpty();
    assertThat(check.command(check.initial()).answers())
        .isEqualTo(reading.values())
        .containsOnlyKeys(
            view.questions().stream()
                .filter(question -> !question.isDocument())
                .map(question -> question.field().id())
                .toList());
    assertThat(TestPageRenderer.html(check.flow().show(check.initial())))
        .contains(
            "Save their return",
            reading.isFileOnly() ? "It will go in the pack as it is" : "We read");
  }

  @Test
  void needs_an_unreadable_date_corrected_or_left_out_and_keeps_what_was_typed()
      throws IOException {
    CaseView view = CasePageFixture.rapidReview().view();
    UploadCheckForm check =
        filledIn(
            summaries(view),
            field -> field.kind() == FieldKind.DAY ? "31/11/2025" : example(field));
    FormData data =
        check.initial().with("sender", "Priya Nair").with("answer-involvement", "Two <visits>.");

    assertThat(TestPageRenderer.submitted(check.flow(), data))
        .contains(
            "There is a problem",
            "href=\"#event-1-2-day\"",
            "value=\"31/11/2025\"",
            "Two &lt;visits&gt;.</textarea>");
    assertThat(check.command(data.with("add", List.of())).answers())
        .doesNotContainKey("key-events");
    assertThat(check.command(data.with("event-1-2-day", "30/11/2025")).answers().get("key-events"))
        .asString()
        .contains("2025-11-30");
  }

  @Test
  void lists_what_was_entered_once_the_file_has_gone() {
    CaseView view = CasePageFixture.rapidReview().view();
    FormFlow flow = ReturnUploadController.fileFlow(summaries(view));
    FormData data =
        FormData.empty()
            .with("sender", "Priya Nair")
            .with("received", LocalDate.of(2026, 3, 9))
            .with("answer-involvement", "Two <visits>.")
            .with("event-1-2-day", "30/11/2025")
            .with("restricted", "involvement");

    assertThat(TestPageRenderer.html(flow.show(data)))
        .contains(
            "Priya Nair",
            "9/3/2026",
            "Two &lt;visits&gt;.",
            "Chronology, row 2",
            "30/11/2025",
            "You also restricted",
            "Upload the file again");
    assertThat(TestPageRenderer.html(flow.show()))
        .contains("Select the file")
        .doesNotContain("What you entered");
  }

  @Test
  void asks_of_an_unread_file_only_the_conditions_of_its_type_of_return() {
    CaseView view =
        CasePageFixture.rapidReview().referredWith(Map.of("died", new Value.YesNo(true))).view();
    HeldFile scan =
        new HeldFile(
            "token",
            "Scan.png",
            "hash",
            AttachedFile.withheld(),
            true,
            FileContent.of(new byte[0]));
    FormReading nothing =
        new FormReading(
            "", "", Optional.empty(), List.of(), Optional.empty(), List.of(), List.of());
    UploadCheckForm check =
        new UploadCheckForm(
            new ReturnUpload(summaries(view), scan, nothing), Respondents.NONE, false);

    assertThat(check.shownFields(check.initial())).isEmpty();
    assertThat(
            TestPageRenderer.html(check.flow().show(check.initial().with("option", "death-forms"))))
        .contains("name=\"answer-good-enough\" type=\"radio\" value=\"\"");
  }

  @Test
  void shows_a_remark_beside_its_answer() throws IOException {
    CaseView view = CasePageFixture.rapidReview().view();
    UploadCheckForm check =
        filledIn(
            summaries(view),
            field -> field.id().equals("involvement") ? "Given 50 \ue123g." : example(field));

    assertThat(TestPageRenderer.html(check.flow().show(check.initial())))
        .containsSubsequence(
            "Given 50 [symbol]g.", VisibleText.SYMBOL, "name=\"answer-involvement\"");
  }

  private static ReturnView summaries(CaseView view) {
    return request(view, view.assessment().reviews().get(0).step("agency-summaries").orElseThrow());
  }
}
