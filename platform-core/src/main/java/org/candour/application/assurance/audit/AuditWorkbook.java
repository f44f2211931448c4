package org.candour.application.assurance.audit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetWriter;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditSubject;

/**
 * An audit's results as a workbook. Subjects go by number, so that the file can be shared with the
 * event.
 */
record AuditWorkbook(AuditView view) implements SpreadsheetWriter.Content {
  @Override
  public void writeTo(SpreadsheetWriter workbook) throws IOException {
    List<SpreadsheetColumn> grid =
        new ArrayList<>(
            List.of(
                SpreadsheetColumn.text("Agency", 36),
                SpreadsheetColumn.text("Form", 16),
                SpreadsheetColumn.day("Received")));
    for (AuditQuestion question : view.audit().questions()) {
      grid.add(SpreadsheetColumn.text(question.text(), 36));
      if (isModerated(question)) {
        grid.add(SpreadsheetColumn.text("Moderated: " + question.text(), 24));
      }
    }
    workbook.sheet("Grid", grid, this::grid);
    List<SpreadsheetColumn> answers =
        new ArrayList<>(
            List.of(
                SpreadsheetColumn.number("Number"),
                SpreadsheetColumn.text("Question", 50),
                SpreadsheetColumn.text("Form", 16),
                SpreadsheetColumn.text("Agency", 36),
                SpreadsheetColumn.text("Answer", 50),
                SpreadsheetColumn.text("Evidence", 50)));
    List<SpreadsheetColumn> grades =
        new ArrayList<>(
            List.of(
                SpreadsheetColumn.text("Question", 50),
                SpreadsheetColumn.text("Grade", 28),
                SpreadsheetColumn.number("Forms")));
    if (!view.audit().rules().hasSubjects()) {
      answers.addAll(
          List.of(
              SpreadsheetColumn.text("To improve", 50),
              SpreadsheetColumn.text("Moderated grade", 24),
              SpreadsheetColumn.text("Moderator’s reason", 50)));
      grades.add(SpreadsheetColumn.number("Moderated"));
    }
    workbook.sheet("Answers by question", answers, sheet -> answers(sheet, answers.size()));
    workbook.sheet("Grades", grades, sheet -> grades(sheet, grades.size()));
  }

  private boolean isModerated(AuditQuestion question) {
    return !view.audit().rules().hasSubjects() && question.kind() == AuditQuestion.Kind.GRADED;
  }

  private void grid(SpreadsheetWriter.Sheet sheet) throws IOException {
    for (AuditView.Party agency : view.agencies()) {
      for (AuditSubject subject : view.audit().topics()) {
        Optional<Audit.Form> form = view.audit().form(agency.id(), subject.id());
        List<Object> cells = new ArrayList<>(List.of(agency.name(), subject.label()));
        cells.add(
            form.<Object>map(sent -> sent.entry().metadata().happened().day())
                .orElse("Not received"));
        for (AuditQuestion question : view.audit().questions()) {
          cells.add(
              cell(question, form.map(sent -> sent.shown(question)).orElse(AuditAnswer.BLANK)));
          if (isModerated(question)) {
            cells.add(
                view.audit()
                    .moderation(agency.id())
                    .map(moderation -> moderation.shown(question).answer())
                    .orElse(""));
          }
        }
        sheet.row(cells.toArray());
      }
    }
  }

  private void answers(SpreadsheetWriter.Sheet sheet, int columns) throws IOException {
    int number = 0;
    for (AuditQuestion question : view.audit().questions()) {
      number++;
      for (AuditView.Reply reply : view.replies(question)) {
        sheet.row(
            Stream.of(
                    number,
                    question.text(),
                    reply.subject().label(),
                    reply.agency().name(),
                    cell(question, reply.own()),
                    reply.own().evidence(),
                    reply.own().improvement(),
                    reply.moderated().answer(),
                    reply.moderated().evidence())
                .limit(columns)
                .toArray());
      }
    }
  }

  private void grades(SpreadsheetWriter.Sheet sheet, int columns) throws IOException {
    for (AuditQuestion question : view.audit().gradedQuestions()) {
      for (AuditView.GradeCount count : view.counts(question)) {
        sheet.row(
            Stream.<Object>of(question.text(), count.grade(), count.own(), count.moderated())
                .limit(columns)
                .toArray());
      }
    }
  }

  private static Object cell(AuditQuestion question, AuditAnswer answer) {
    return question.kind() == AuditQuestion.Kind.NUMERIC && answer.number().isPresent()
        ? answer.number().get()
        : answer.answer();
  }
}
