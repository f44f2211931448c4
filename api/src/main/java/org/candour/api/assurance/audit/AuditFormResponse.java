package org.candour.api.assurance.audit;

import static org.candour.api.common.json.JsonResponse.nonEmpty;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.audit.AuditFormView;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditAnswer;

/**
 * One agency's form about one subject.
 *
 * @param draft whether the answers have changes that are not sent
 */
public record AuditFormResponse(
    String agency,
    String subject,
    Optional<Instant> sent,
    boolean draft,
    List<Line> answers,
    List<Line> moderated,
    List<Line> lastTime,
    List<Line> lastTimeModerated)
    implements JsonResponse {

  /** The answer to one question. */
  public record Line(
      String question,
      Optional<String> answer,
      Optional<String> evidence,
      Optional<String> improvement) {}

  static AuditFormResponse of(AuditFormView view) {
    return new AuditFormResponse(
        view.agency().id(),
        view.subject().id(),
        view.sent().map(form -> form.entry().metadata().recorded()),
        view.draft(),
        lines(view.answers()),
        lines(view.moderation()),
        lines(view.lastTime().map(AuditFormView.LastTime::own)),
        lines(view.lastTime().flatMap(AuditFormView.LastTime::moderated)));
  }

  private static List<Line> lines(Optional<Audit.Form> form) {
    return lines(form.map(Audit.Form::answers).orElse(Map.of()));
  }

  private static List<Line> lines(Map<String, AuditAnswer> answers) {
    return answers.entrySet().stream()
        .map(
            each ->
                new Line(
                    each.getKey(),
                    nonEmpty(each.getValue().answer()),
                    nonEmpty(each.getValue().evidence()),
                    nonEmpty(each.getValue().improvement())))
        .toList();
  }
}
