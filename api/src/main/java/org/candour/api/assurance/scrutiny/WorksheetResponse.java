package org.candour.api.assurance.scrutiny;

import java.util.List;
import java.util.Map;
import org.candour.api.cases.QuestionResponse;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.scrutiny.Section;
import org.candour.application.assurance.scrutiny.Worksheet;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;

/** The worksheet for one sampled case. While it is blind, it has no findings or answers. */
public record WorksheetResponse(
    int position,
    String reference,
    boolean blind,
    String decision,
    List<Option> options,
    boolean tookPart,
    List<Section> findings,
    List<Section> papers,
    List<File> files,
    List<QuestionResponse> questions,
    Map<String, Value> answers)
    implements JsonResponse {

  /** A file attached to the referral or a return. */
  public record File(String file, String name) {}

  static WorksheetResponse of(Worksheet sheet) {
    return new WorksheetResponse(
        sheet.position(),
        sheet.reference(),
        sheet.blind(),
        sheet.decision(),
        sheet.options(),
        sheet.tookPart(),
        sheet.findings(),
        sheet.papers(),
        sheet.files().stream().map(file -> new File(file.id(), file.name())).toList(),
        sheet.questions().stream().map(QuestionResponse::of).toList(),
        sheet.answers());
  }
}
