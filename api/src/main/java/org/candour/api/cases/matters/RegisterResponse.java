package org.candour.api.cases.matters;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.cases.FactResponse;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.matters.MatterRegister;
import org.candour.application.cases.matters.MatterView;
import org.candour.domain.form.Field;
import org.candour.engine.tasks.Task;

/**
 * The matters of one type that the caller can open.
 *
 * @param columns the ids of the questions that the register page shows
 */
public record RegisterResponse(
    String type, String name, List<String> columns, List<MatterResponse> matters)
    implements JsonResponse {
  /** One matter, with its latest answers and every score, oldest first. */
  public record MatterResponse(
      String reference,
      String title,
      LocalDate opened,
      boolean open,
      String status,
      List<FactResponse> answers,
      List<ScoreResponse> scores,
      Optional<MatterView.Direction> direction,
      Optional<String> nextTask,
      Optional<LocalDate> nextDue,
      long openActions)
      implements JsonResponse {
    static MatterResponse of(MatterView matter) {
      return new MatterResponse(
          matter.reference(),
          matter.title(),
          matter.opened().day(),
          matter.open(),
          matter.status(),
          matter.answers().stream()
              .map(
                  answer ->
                      new FactResponse(
                          answer.field().id(),
                          answer.field().label(),
                          answer.value(),
                          answer.text()))
              .toList(),
          matter.scores().stream()
              .map(score -> new ScoreResponse(score.value(), score.when().day()))
              .toList(),
          matter.direction(),
          matter.nextTask().map(Task::name),
          matter.nextDue(),
          matter.openActions());
    }
  }

  /** One scoring. */
  public record ScoreResponse(int score, LocalDate day) {}

  static RegisterResponse of(MatterRegister register) {
    return new RegisterResponse(
        register.type().id(),
        register.name(),
        register.columns().stream().map(Field::id).toList(),
        register.matters().stream().map(MatterResponse::of).toList());
  }
}
