package org.candour.web.assurance.scrutiny;

import java.util.List;
import org.candour.application.assurance.scrutiny.Worksheet;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;

/** View model of a worksheet. */
public record WorksheetPage(
    Worksheet sheet,
    String url,
    String audit,
    String caseUrl,
    List<Question> questions,
    List<Link> files) {

  static List<Field> fields(Worksheet sheet) {
    return sheet.questions().stream().map(PathwayQuestion::field).toList();
  }

  public static WorksheetPage of(Worksheet sheet, FormView form) {
    String audit = WorkspaceUrls.audit(sheet.audit().caller(), sheet.audit().reference());
    String url = audit + "/worksheets/" + sheet.position();
    return new WorksheetPage(
        sheet,
        url,
        audit,
        CaseHeader.url(sheet.audit().caller(), sheet.reference()),
        sheet.questions().stream()
            .map(
                question ->
                    Question.of(FormAnswers.ANSWER + question.field().id(), question.field(), form))
            .map(question -> isNeeded(sheet, question) ? question.asRequired() : question)
            .toList(),
        sheet.files().stream()
            .map(
                file ->
                    Link.to(
                        file.name() + " (" + file.size() + ")",
                        audit + Urls.of("download", Integer.toString(sheet.position()), file.id())))
            .toList());
  }

  private static boolean isNeeded(Worksheet sheet, Question shown) {
    return sheet.questions().stream()
        .anyMatch(
            question ->
                question.rule().isPresent()
                    && shown.name().equals(FormAnswers.ANSWER + question.field().id()));
  }

  /** Returns the saved answers, for a worksheet that can no longer be changed. */
  public List<AnswerLine> answers() {
    return AnswerLine.of(fields(sheet), sheet.answers());
  }
}
